package dev.glomers.support.text;

import java.util.Collection;
import java.util.Locale;
import java.util.Optional;

/** Suggests the intended name for a mistyped one, for "did you mean" hints in error messages. */
public final class Spelling {
  private static final int MAX_EDIT_DISTANCE = 2;

  private Spelling() {}

  /**
   * Returns the candidate with the smallest edit distance from the input, ignoring case. The first
   * candidate wins a tie. Returns empty if every candidate is more than two edits away.
   */
  public static Optional<String> closestMatch(String input, Collection<String> candidates) {
    String lowerCaseInput = input.toLowerCase(Locale.ROOT);
    for (int distance = 0; distance <= MAX_EDIT_DISTANCE; distance++) {
      for (String candidate : candidates) {
        if (isWithinEditDistance(lowerCaseInput, candidate.toLowerCase(Locale.ROOT), distance)) {
          return Optional.of(candidate);
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Returns whether at most {@code maxEdits} insertions, deletions or substitutions of single
   * characters turn one string into the other (the Levenshtein distance).
   */
  private static boolean isWithinEditDistance(String a, String b, int maxEdits) {
    if (maxEdits < 0 || a.isEmpty() || b.isEmpty()) {
      return a.length() + b.length() <= maxEdits;
    }
    String restOfA = a.substring(1);
    String restOfB = b.substring(1);
    if (a.charAt(0) == b.charAt(0)) {
      return isWithinEditDistance(restOfA, restOfB, maxEdits);
    }
    return isWithinEditDistance(restOfA, restOfB, maxEdits - 1)
        || isWithinEditDistance(restOfA, b, maxEdits - 1)
        || isWithinEditDistance(a, restOfB, maxEdits - 1);
  }
}
