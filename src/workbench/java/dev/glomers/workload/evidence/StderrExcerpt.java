package dev.glomers.workload.evidence;

import java.util.List;

/**
 * The part of a process's stderr that best explains why the process exited.
 *
 * @param headline the line that names the error, or else the last line; empty if stderr was empty
 * @param isError whether the headline was recognized as a panic or an uncaught exception
 * @param context the lines next to the headline, such as the top of a stack trace
 */
public record StderrExcerpt(String headline, boolean isError, List<String> context) {}
