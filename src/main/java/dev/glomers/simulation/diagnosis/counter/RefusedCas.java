package dev.glomers.simulation.diagnosis.counter;

import dev.glomers.simulation.diagnosis.Phrases;
import dev.glomers.simulation.diagnosis.StoreCall;

/** Says why a store refuses a cas that no other write competes with, and how to fix that. */
public final class RefusedCas {
  private RefusedCas() {}

  /** Returns the rest of a sentence whose subject is the cas. */
  public static String reason(StoreCall cas) {
    if (cas.before() == null) {
      return "does not set create_if_not_exists, and the key does not exist.";
    }
    String mismatch =
        "expects %s, but the key holds %s"
            .formatted(
                Phrases.abbreviate(String.valueOf(cas.access().expected())),
                Phrases.abbreviate(cas.valueBefore().toString()));
    return mismatch + (isSwapped(cas) ? ", which the cas has as its to." : ".");
  }

  public static String remedy(StoreCall cas) {
    if (cas.before() == null) {
      return "A key does not exist until it is written. Pass create_if_not_exists with the cas.";
    }
    return "Read the key again before each attempt, and pass exactly the value that you read as"
        + " from, in the same JSON form. Build the new value in a copy, and pass it as to.";
  }

  private static boolean isSwapped(StoreCall cas) {
    return cas.proposal().toString().equals(cas.valueBefore().toString());
  }
}
