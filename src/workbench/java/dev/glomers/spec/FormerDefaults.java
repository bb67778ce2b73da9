package dev.glomers.spec;

import dev.glomers.part.Part;
import java.util.Map;

/**
 * Migrates the test of a saved failure or an address from before {@link #CURRENT_FORMAT}. Such a
 * test records only the properties that the user had set, and the default durability was {@code
 * memory} when it was stored.
 */
public final class FormerDefaults {
  /**
   * The version of new saved failures and addresses. Both have the same version, because the
   * visualizer turns a saved failure into an address.
   */
  public static final int CURRENT_FORMAT = 5;

  private static final String DURABILITY = "glomers.durability";

  private FormerDefaults() {}

  /**
   * Returns a stored test with the properties that it needs to repeat its original run.
   *
   * @param part the test's part, without the test's properties
   */
  public static TestSpec restore(TestSpec stored, long format, Part part) {
    if (format >= CURRENT_FORMAT) {
      return stored;
    }
    Part configured = part.with(stored.properties());
    boolean hasDefault =
        configured.property(DURABILITY, String.class, "temporary").equals("temporary")
            && !configured.overridden().containsKey(DURABILITY);
    return hasDefault ? stored.but().properties(Map.of(DURABILITY, "memory")).build() : stored;
  }
}
