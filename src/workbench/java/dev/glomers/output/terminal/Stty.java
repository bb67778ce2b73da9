package dev.glomers.output.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Queries and configures the terminal, for which Java has no API. The program {@code stty} exists
 * on Linux and macOS, and needs no native library.
 */
public final class Stty {
  /** The height of the usual terminal, in which output through a pipe probably ends up too. */
  private static final int DEFAULT_ROWS = 24;

  private Stty() {}

  /** Returns the value of the variable {@code LINES}, or else the height of the terminal. */
  public static int rows() {
    return Stream.of(String.valueOf(System.getenv("LINES")), size().replaceFirst(" .*", ""))
        .filter(rows -> rows.matches("[1-9]\\d{0,5}"))
        .map(Integer::valueOf)
        .findFirst()
        .orElse(DEFAULT_ROWS);
  }

  /** Returns the rows and columns of the terminal on stdout, such as "24 80", or an empty text. */
  static String size() {
    // The program reports on its stdin, so the shell connects that to our stdout.
    return run("test -t 1 && stty size <&1 >&2", "");
  }

  /** Turns off line editing and echo if stdin is a terminal, and returns the earlier settings. */
  static Optional<String> deliverKeysAtOnce() {
    String settings = run("test -t 0 && stty -g >&2 && stty -icanon -echo min 1", "");
    return settings.isEmpty() ? Optional.empty() : Optional.of(settings);
  }

  static void restore(String settings) {
    run("stty \"$0\"", settings);
  }

  /** Runs a script on our stdin and stdout, and returns what it has written to stderr. */
  private static String run(String script, String argument) {
    ProcessBuilder shell =
        new ProcessBuilder("/bin/sh", "-c", script, argument)
            .redirectInput(Redirect.INHERIT)
            .redirectOutput(Redirect.INHERIT);
    try (InputStream answer = shell.start().getErrorStream()) {
      return new String(answer.readAllBytes(), UTF_8).strip();
    } catch (IOException e) {
      return ""; // This system has no shell, so the defaults must do.
    }
  }
}
