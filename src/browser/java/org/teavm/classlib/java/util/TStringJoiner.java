package org.teavm.classlib.java.util;

import java.util.ArrayList;
import java.util.List;

/** The browser's {@link java.util.StringJoiner}. */
public final class TStringJoiner {
  private final List<String> elements = new ArrayList<>();
  private final CharSequence delimiter;
  private final CharSequence prefix;
  private final CharSequence suffix;

  public TStringJoiner(CharSequence delimiter) {
    this(delimiter, "", "");
  }

  public TStringJoiner(CharSequence delimiter, CharSequence prefix, CharSequence suffix) {
    this.delimiter = delimiter;
    this.prefix = prefix;
    this.suffix = suffix;
  }

  public TStringJoiner add(CharSequence element) {
    elements.add(String.valueOf(element));
    return this;
  }

  @Override
  public String toString() {
    return prefix + String.join(delimiter, elements) + suffix;
  }
}
