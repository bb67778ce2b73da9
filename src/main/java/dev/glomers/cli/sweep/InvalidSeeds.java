package dev.glomers.cli.sweep;

import dev.glomers.explanation.Gravity;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.workload.Anomaly;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The invalid seeds of a sweep, grouped by the kind of each run's gravest anomaly. */
final class InvalidSeeds {
  /**
   * The seeds that fail in one way.
   *
   * @param anomaly the gravest anomaly of the lowest seed
   */
  record Group(long count, long lowestSeed, Anomaly anomaly) {
    Group merge(Group other) {
      Group lower = lowestSeed < other.lowestSeed ? this : other;
      return new Group(count + other.count, lower.lowestSeed, lower.anomaly);
    }
  }

  private final Map<String, Group> groupsByKind = new HashMap<>();

  void add(Run invalid) {
    Anomaly gravest = Gravity.gravestOf(invalid);
    groupsByKind.merge(gravest.kind(), new Group(1, invalid.seed(), gravest), Group::merge);
  }

  long count() {
    return groupsByKind.values().stream().mapToLong(Group::count).sum();
  }

  /** Returns the groups, gravest first. */
  List<Group> groups() {
    return groupsByKind.values().stream()
        .sorted(
            Comparator.comparing(Group::anomaly, Gravity.GRAVEST_FIRST)
                .thenComparingLong(Group::lowestSeed))
        .toList();
  }

  Optional<Group> gravest() {
    return groups().stream().findFirst();
  }
}
