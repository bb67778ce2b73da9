package dev.glomers.spec;

import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.TestOption;
import dev.glomers.support.error.UserError;
import java.util.Map;
import java.util.Set;

/**
 * Migrates the test of a saved failure or an address from before {@link #CURRENT_FORMAT}. Such a
 * test records only the settings that the user had made. Before format 6, all outages were simple.
 * Before format 5, the default durability was {@code memory}, and every unknown outcome opened a
 * new client. Before format 2, exponential latencies came from the JDK's generator.
 */
public final class FormerDefaults {
  /**
   * The version of new saved failures and addresses. Both have the same version, because the
   * visualizer turns a saved failure into an address.
   */
  public static final int CURRENT_FORMAT = 6;

  private static final String DURABILITY = "glomers.durability";

  private static final Set<String> WORKLOADS_THAT_KEEP_CLIENTS =
      Set.of("unique-ids", "lin-kv", "txn-rw-register", "txn-list-append");

  private static final Set<String> FAULTS_WITH_OUTAGES = Set.of("kill", "pause", "failing-sync");

  private FormerDefaults() {}

  /**
   * Returns a stored test with the settings that it needs to repeat its original run.
   *
   * @param part the test's part, without the test's properties
   * @param runsBeans false if the nodes run a module, which reads no properties
   * @throws UserError if the format is newer than {@link #CURRENT_FORMAT}
   */
  public static TestSpec restore(TestSpec stored, long format, Part part, boolean runsBeans) {
    UserError.throwUnless(
        format <= CURRENT_FORMAT, "format " + format + " needs a later version of glomers");
    TestSpec.Builder restored = stored.but();
    if (format < 2 && "exponential".equals(stored.options().get(TestOption.LATENCY_DIST))) {
      restored.option(TestOption.LATENCY_DIST, "jdk-exponential");
    }
    if (format < 6 && mayHaveOutages(stored, part)) {
      restored.option(TestOption.SIMPLE_OUTAGES, "true");
    }
    if (format < 5 && WORKLOADS_THAT_KEEP_CLIENTS.contains(part.tests().get(0).workload())) {
      restored.option(TestOption.NEW_CLIENTS, "true");
    }
    if (format < 5 && runsBeans && hasDefaultDurability(part.with(stored.properties()))) {
      restored.properties(Map.of(DURABILITY, "memory"));
    }
    return restored.build();
  }

  private static boolean mayHaveOutages(TestSpec stored, Part part) {
    OfficialTest test = stored.applyOptionsTo(part.with(stored.properties()).tests().get(0));
    return !stored.interventions().isEmpty()
        || test.nemesis().stream().anyMatch(FAULTS_WITH_OUTAGES::contains);
  }

  private static boolean hasDefaultDurability(Part part) {
    return part.property(DURABILITY, String.class, "temporary").equals("temporary")
        && !part.overridden().containsKey(DURABILITY);
  }
}
