/**
 * How a failure reaches the user. Begin at {@link dev.glomers.support.error.ErrorReport}, which
 * prints a mistake that the user can correct as one message, and a bug as a stack trace. The
 * process then ends with an {@link dev.glomers.support.error.ExitStatus}. {@link
 * dev.glomers.support.error.FatalErrors} does the same when an {@link java.lang.Error} kills any
 * thread.
 *
 * <p>The type of an exception marks it as the user's mistake. Throw an {@link
 * dev.glomers.support.error.InvalidSettingException} to reject the value of a test option or of a
 * property, and a {@link dev.glomers.support.error.UserError} for any other mistake. Both are
 * {@link dev.glomers.support.error.UserFacing}.
 */
package dev.glomers.support.error;
