package dev.glomers.browser;

import com.fasterxml.jackson.core.base.ParserBase;
import com.fasterxml.jackson.core.io.NumberInput;
import java.math.BigDecimal;
import java.math.BigInteger;

/**
 * Patches that keep parts of Jackson out of the browser build: its data binding, which TeaVM cannot
 * compile, and its fast parsers for big numbers, which would add 5 % to the size of the visualizer.
 */
public final class JacksonPatches {
  private JacksonPatches() {}

  @Patch(NumberInput.class)
  public static BigInteger parseBigInteger(String text, boolean useFastParser) {
    return new BigInteger(text);
  }

  @Patch(NumberInput.class)
  public static BigDecimal parseBigDecimal(String text, boolean useFastParser) {
    return new BigDecimal(text);
  }

  @Patch(NumberInput.class)
  public static double parseDouble(String text, boolean useFastParser) {
    return Double.parseDouble(text);
  }

  @Patch(NumberInput.class)
  public static float parseFloat(String text, boolean useFastParser) {
    return (float) Double.parseDouble(text);
  }

  // Only TeaVM calls a patch, so a @DoNotCall annotation would protect no caller.
  @SuppressWarnings("DoNotCallSuggester")
  @Patch(ParserBase.class)
  public static void _parseSlowFloat(ParserBase self, int expectedType) {
    throw new UnsupportedOperationException("the browser build reads decimals only as text");
  }
}
