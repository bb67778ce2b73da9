package dev.glomers.guest;

import java.util.regex.Pattern;

/**
 * The forms in which popular languages print errors. A program does not say in which language it is
 * written, and a script may have started it, so each pattern covers all languages at once.
 */
final class ErrorFormats {
  private static final Pattern PANIC =
      Pattern.compile(
          "panic: |fatal error: " // Go
              + "|thread .* panicked at |memory allocation of \\d+ bytes failed" // Rust
              + "|Exception in thread " // Java, Python
              + "|Unhandled exception" // .NET
              + "|terminate called"); // C++

  private static final Pattern EXCEPTION =
      Pattern.compile(
          "[\\w.]*(Error|Exception)( \\[\\w+])?(: |$)" // Node.js, Python, Java
              + "|\\S+:\\d+:in .*Error\\)$"); // Ruby

  private static final Pattern FRAME_OF_RUNTIME =
      Pattern.compile(
          "(\\s.*/src/)?(internal|runtime|reflect|encoding)[./]|goroutine \\d" // Go
              + "|stack backtrace|note: .*RUST_BACKTRACE" // Rust
              + "| *\\d+: (__rust|rust_|core::|std::)| *at /rustc/");

  private ErrorFormats() {}

  /** Returns whether a line is the first one of a crash of the program, or of one thread. */
  static boolean isPanic(String line) {
    return PANIC.matcher(line).lookingAt();
  }

  /** Returns whether a line names an exception. A program may log one and keep running. */
  static boolean isException(String line) {
    return EXCEPTION.matcher(line).lookingAt();
  }

  /** Returns whether an error's reason is on the line after this one, as it is in Rust. */
  static boolean continuesOnNextLine(String firstLine) {
    return firstLine.endsWith(":");
  }

  /** Returns whether a line of a stack trace would only crowd out the program's own frames. */
  static boolean isFrameOfRuntime(String line) {
    return FRAME_OF_RUNTIME.matcher(line).lookingAt();
  }
}
