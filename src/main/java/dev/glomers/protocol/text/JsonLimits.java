package dev.glomers.protocol.text;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Rewords the messages with which Jackson refuses JSON that exceeds one of its limits. */
public final class JsonLimits {
  /** Matches "Document nesting depth (1001) exceeds the maximum allowed (1000, from ...)". */
  private static final Pattern REFUSAL =
      Pattern.compile("(\\w+)[\\w ]* \\(-?\\d+\\).* exceeds the maximum allowed \\((\\d+)");

  private JsonLimits() {}

  /**
   * Says which limit the JSON has exceeded, or returns empty if Jackson's message is about another
   * fault. The type of the exception would not tell, because a mapper wraps it in another.
   */
  public static Optional<String> describe(String jacksonMessage) {
    Matcher refusal = REFUSAL.matcher(jacksonMessage);
    if (!refusal.lookingAt()) {
      return Optional.empty();
    }
    String limit = refusal.group(2);
    return Optional.of(
        switch (refusal.group(1)) {
          case "Document" -> "the JSON is nested more than " + limit + " levels deep";
          case "Number", "BigDecimal" -> "a number has more than " + limit + " digits";
          case "Name" -> "the name of a field has more than " + limit + " characters";
          default -> "a value has more than " + limit + " characters";
        });
  }
}
