/**
 * How a failure reaches the user. Code throws a {@link dev.glomers.support.error.UserError} for a
 * mistake that the user can correct. {@link dev.glomers.support.error.ErrorReport} prints such an
 * error as one message, and a bug as a stack trace. The process then ends with an {@link
 * dev.glomers.support.error.ExitStatus}. {@link dev.glomers.support.error.FatalErrors} does the
 * same when an {@link java.lang.Error} kills any thread.
 */
package dev.glomers.support.error;
