package dev.glomers.guest.process;

import dev.glomers.guest.Language;
import dev.glomers.simulation.network.ThreadDump;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Reads the stacks of the native programs of one language. An implementation is also asked about
 * programs in other languages, and then finds nothing.
 */
public interface ProcessLanguage extends Language {
  /** Reads no stacks. */
  ProcessLanguage NONE = executable -> Optional.empty();

  /** Reads the stacks that a program writes to stderr when it receives SIGQUIT. */
  interface ThreadDumpParser {
    /** Takes the next line of stderr, and returns whether that line belongs to the dump. */
    boolean accept(String line);

    /** Returns the dump after the last line of stderr, unless it is missing or would mislead. */
    Optional<ThreadDump> result();
  }

  /**
   * Returns a new parser if SIGQUIT makes an executable write its stacks and exit. No other program
   * is sent that signal, because it would dump core.
   */
  Optional<ThreadDumpParser> threadDumpParser(Path executable);
}
