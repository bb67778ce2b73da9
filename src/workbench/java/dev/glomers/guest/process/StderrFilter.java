package dev.glomers.guest.process;

import java.io.InputStream;

/** A hook that sees the raw stderr of every node process, for example to copy it to a file. */
@FunctionalInterface
public interface StderrFilter {
  /** The filter that changes nothing. */
  StderrFilter NONE = (node, stderr) -> stderr;

  /**
   * Returns the stream to read instead of a new process's stderr. A background thread reads that
   * stream to its end, and then closes it.
   */
  InputStream wrap(String node, InputStream stderr);
}
