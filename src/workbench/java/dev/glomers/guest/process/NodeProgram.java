package dev.glomers.guest.process;

import dev.glomers.support.cleanup.CleanupScope;
import java.time.Duration;

/**
 * How the nodes of one run are started, and how their stderr is read.
 *
 * @param scope owns the processes of the run
 * @param echoStderr whether to copy the nodes' stderr to our own
 * @param initTimeout how long a process may take to reply to {@code init}
 */
record NodeProgram(
    ProcessBuilder command,
    CleanupScope scope,
    ProcessLanguage language,
    boolean echoStderr,
    StderrFilter stderrFilter,
    Duration initTimeout) {}
