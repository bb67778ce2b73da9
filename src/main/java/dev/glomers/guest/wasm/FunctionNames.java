package dev.glomers.guest.wasm;

import dev.glomers.guest.StdoutLine;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns the name of a function in a WebAssembly module back into its name in the source. */
final class FunctionNames {
  /** Rust writes each part of a path with its length, and ends the name with a hash. */
  private static final Pattern RUST_NAME = Pattern.compile("_ZN(.+)17h\\p{XDigit}{16}E.*");

  private static final Pattern LENGTH = Pattern.compile("\\d{1,3}");

  private FunctionNames() {}

  /** Returns a name such as {@code main.(*Server).run} or {@code counter::run}. */
  static String readable(String name) {
    Matcher rust = RUST_NAME.matcher(name);
    return StdoutLine.abbreviate(rust.matches() ? rustPath(rust.group(1)) : goName(name));
  }

  private static String goName(String name) {
    return name
        // The linker replaces the punctuation of a method's receiver with underscores.
        .replaceFirst("\\.__(\\w+)_\\.", ".(*$1).")
        // The compiler may inline the function of a go statement into a wrapper.
        .replaceFirst("(.+)\\.gowrap\\d+$", "a goroutine that $1 starts");
  }

  private static String rustPath(String encoded) {
    List<String> parts = new ArrayList<>();
    Matcher length = LENGTH.matcher(encoded);
    int end = 0;
    while (length.find(end)) {
      end = Math.min(encoded.length(), length.end() + Integer.parseInt(length.group()));
      parts.add(encoded.substring(length.end(), end));
    }
    return String.join("::", parts);
  }
}
