package dev.glomers.workload;

import dev.glomers.history.Basis;
import dev.glomers.part.OfficialTest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The kinds of anomalies that one checker can report. The checker declares them as constants:
 *
 * <pre>{@code
 * public static final AnomalyCatalog ANOMALIES = new AnomalyCatalog("Echo");
 *
 * private static final AnomalyKind WRONG_ECHO =
 *     ANOMALIES
 *         .kind("wrong-echo", WRONG_DATA, AT_ONCE)
 *         .meaning("A node replied with another value than it received.")
 *         .basis(new Requirement(Source.statement("1"), "Return the value unchanged."))
 *         .checkedByMaelstrom()
 *         .declare();
 * }</pre>
 *
 * <p>Each catalog becomes one section of the manual's page {@code reference/anomalies.md}. A
 * catalog changes only while the class that holds it is initialized, so all threads may read it.
 */
public final class AnomalyCatalog {
  private final String title;
  private final Map<String, AnomalyKind> kindsByName = new LinkedHashMap<>();

  /** Creates an empty catalog, whose section in the manual has the given title. */
  public AnomalyCatalog(String title) {
    this.title = title;
  }

  /**
   * Begins the declaration of a kind. A stored anomaly has only the name of its kind, so if another
   * catalog has the same name, both must give it the same gravity and certainty.
   */
  public AnomalyKind.Builder kind(String name, Gravity gravity, Certainty certainty) {
    return new AnomalyKind.Builder(name, gravity, certainty, this::add);
  }

  private void add(AnomalyKind kind) {
    if (kindsByName.putIfAbsent(kind.name(), kind) != null) {
      throw new IllegalArgumentException(title + " already has the kind " + kind);
    }
  }

  public String title() {
    return title;
  }

  /** Returns the kinds in the order of their declarations. */
  public List<AnomalyKind> kinds() {
    return List.copyOf(kindsByName.values());
  }

  /**
   * Returns the challenge's rules that these kinds enforce in any of some tests, each rule once.
   */
  public List<String> requirementsOf(List<OfficialTest> tests) {
    return kinds().stream()
        .filter(kind -> tests.stream().anyMatch(kind::isPossibleIn))
        .map(AnomalyKind::basis)
        .filter(Basis.Requirement.class::isInstance)
        .map(Basis::rule)
        .distinct()
        .toList();
  }

  public Optional<AnomalyKind> find(String name) {
    return Optional.ofNullable(kindsByName.get(name));
  }
}
