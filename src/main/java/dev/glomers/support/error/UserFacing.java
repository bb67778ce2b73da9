package dev.glomers.support.error;

/**
 * Marks an exception whose message tells the user what to correct, so that {@link ErrorReport}
 * prints the message without a stack trace. Most code throws a {@link UserError}. An exception
 * implements this interface itself only if its callers expect a different superclass.
 */
public interface UserFacing {}
