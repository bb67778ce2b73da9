package dev.glomers.browser.patch;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;

/**
 * Patches that keep the page small. TeaVM includes all code that a method can reach, so each of
 * these replaces a general method with one that does only what the simulator needs.
 */
public final class SizePatches {
  private SizePatches() {}

  /**
   * Returns a crude text, because users never see an {@code Instant}. TeaVM's version would add
   * calendars and time zones to the build.
   */
  @Patch(Instant.class)
  public static String toString(Instant self) {
    return self.toEpochMilli() + " ms since 1970";
  }

  /**
   * Formats a string, supporting only the specifiers that this project uses, such as {@code %s},
   * {@code %,d} and {@code %8.3f}. TeaVM's version would add the data of all locales to the build.
   */
  @Patch(String.class)
  public static String formatted(String self, Object[] arguments) {
    StringBuilder out = new StringBuilder();
    int nextArgument = 0;
    for (int i = 0; i < self.length(); i++) {
      if (self.charAt(i) != '%') {
        out.append(self.charAt(i));
        continue;
      }
      int modifiersStart = ++i;
      while (",-.0123456789".indexOf(self.charAt(i)) >= 0) {
        i++;
      }
      String modifiers = self.substring(modifiersStart, i);
      char conversion = self.charAt(i);
      switch (conversion) {
        case '%' -> out.append('%');
        case 'n' -> out.append('\n');
        default -> out.append(formatArgument(modifiers, conversion, arguments[nextArgument++]));
      }
    }
    return out.toString();
  }

  @Patch(String.class)
  public static String format(String format, Object[] arguments) {
    return formatted(format, arguments);
  }

  /**
   * Formats one argument.
   *
   * @param modifiers the flags, width and precision of the specifier, such as "8.3" in "%8.3f"
   * @param conversion the last character of the specifier, such as 'f' in "%8.3f"
   */
  private static String formatArgument(String modifiers, char conversion, Object argument) {
    int widthEnd = modifiers.contains(".") ? modifiers.indexOf('.') : modifiers.length();
    String text =
        switch (conversion) {
          case 's', 'd' -> String.valueOf(argument);
          case 'x', 'X' -> Long.toHexString(((Number) argument).longValue());
          case 'f' -> {
            int precision = Integer.parseInt(modifiers.substring(widthEnd + 1));
            BigDecimal decimal = new BigDecimal(argument.toString());
            yield decimal.setScale(precision, RoundingMode.HALF_UP).toPlainString();
          }
          default ->
              throw new UnsupportedOperationException(
                  "the browser build does not support the format %" + modifiers + conversion);
        };
    if (modifiers.contains(",")) {
      // Inserts a comma after each digit that is followed by whole groups of three digits.
      text = text.replaceAll("\\d(?=(\\d{3})+(\\.|$))", "$0,");
    }
    String widthDigits = modifiers.substring(0, widthEnd).replace(",", "").replace("-", "");
    int width = widthDigits.isEmpty() ? 0 : Integer.parseInt(widthDigits);
    String filler = modifiers.startsWith("0") ? "0" : " ";
    String padding = filler.repeat(Math.max(0, width - text.length()));
    return modifiers.contains("-") ? text + padding : padding + text;
  }
}
