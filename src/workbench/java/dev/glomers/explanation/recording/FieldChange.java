package dev.glomers.explanation.recording;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The change of one field of a bean, as short texts. A long collection shows only its end.
 *
 * @param before null if the field is new
 * @param after null if the field is gone
 */
public record FieldChange(String name, @Nullable String before, @Nullable String after) {
  private static final Pattern HIDDEN_COUNT = Pattern.compile("\\[(\\d+) (more|elements|entries)");

  /** Returns whether the field has shrunk, may have held a number before, and now does not. */
  public boolean mayRemove(long number) {
    return hasShrunk()
        && mayHold(name + before, number)
        && (after == null || !mayHold(name + after, number));
  }

  private boolean hasShrunk() {
    return before != null && (after == null || sizeOf(after) < sizeOf(before));
  }

  /** Counts the elements of a text such as {@code [4 more, (a=1, b=2)]}. */
  private static long sizeOf(String text) {
    String elements = text.replaceAll("^\\[|\\([^()]*\\)|]$", "x");
    Matcher hidden = HIDDEN_COUNT.matcher(text);
    long hiddenCount = hidden.lookingAt() ? Long.parseLong(hidden.group(1)) - 1 : 0;
    return text.equals("[]") ? 0 : elements.split(",", -1).length + hiddenCount;
  }

  private static boolean mayHold(String text, long number) {
    return HIDDEN_COUNT.matcher(text).find()
        || List.of(text.split("[^\\w-]+")).contains(Long.toString(number));
  }

  /** Returns a text such as {@code sum = 5 (was 3)}. */
  public String describe() {
    // The earlier text of a collection that has grown would mostly repeat the new one.
    boolean showsBefore = before != null && (hasShrunk() || !before.startsWith("["));
    return name
        + (after == null ? " is gone" : " = " + after)
        + (showsBefore ? " (was " + before + ")" : "");
  }
}
