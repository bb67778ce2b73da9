package dev.glomers.support.text;

import java.util.Collection;
import java.util.Locale;
import java.util.Optional;
import org.jline.utils.Levenshtein;

/** Suggests the intended name for a mistyped one, for "did you mean" hints in error messages. */
public final class Spelling {
  private static final int MAX_EDIT_DISTANCE = 2;

  private Spelling() {}

  /** Returns the end of a message that suggests the closest match, or "" if there is none. */
  public static String suggest(String name, Collection<String> known) {
    return closestMatch(name, known).map(match -> "; did you mean " + match + "?").orElse("");
  }

  /**
   * Returns the candidate with the smallest edit distance from the input, ignoring case. The first
   * candidate wins a tie. Returns empty if every candidate is more than two edits away. An edit
   * inserts, deletes or replaces a character, or swaps two neighbors.
   */
  public static Optional<String> closestMatch(String input, Collection<String> candidates) {
    String lowerCaseInput = input.toLowerCase(Locale.ROOT);
    String closest = null;
    int distanceToBeat = MAX_EDIT_DISTANCE + 1;
    for (String candidate : candidates) {
      // The lengths bound the distance, whose cost is their product. The input may be a whole file.
      if (Math.abs(input.length() - candidate.length()) < distanceToBeat) {
        int distance = Levenshtein.distance(lowerCaseInput, candidate.toLowerCase(Locale.ROOT));
        if (distance < distanceToBeat) {
          closest = candidate;
          distanceToBeat = distance;
        }
      }
    }
    return Optional.ofNullable(closest);
  }
}
