package dev.glomers.sweep;

import dev.glomers.history.Anomaly;
import dev.glomers.simulation.Run;
import dev.glomers.workload.catalog.AnomalyKinds;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The invalid seeds of a sweep, grouped by the kind of each run's gravest anomaly. */
public final class InvalidSeeds {
  private static final int MAX_NAMED_SEEDS = 5;

  /**
   * The seeds that fail in one way.
   *
   * @param lowestSeeds the first few of those seeds, in ascending order
   * @param run the run of the lowest seed
   */
  public record Group(long count, List<Long> lowestSeeds, Run run) {
    public Anomaly anomaly() {
      return run.gravestAnomaly();
    }

    Group merge(Group other) {
      List<Long> seeds =
          Stream.concat(lowestSeeds.stream(), other.lowestSeeds.stream())
              .sorted()
              .limit(MAX_NAMED_SEEDS)
              .toList();
      return new Group(count + other.count, seeds, run.seed() < other.run.seed() ? run : other.run);
    }

    /** Returns a phrase such as {@code lost in seeds 1, 4, 5, 8, 9 and 12 more}. */
    public String describe() {
      String seeds = lowestSeeds.stream().map(String::valueOf).collect(Collectors.joining(", "));
      long unnamed = count - lowestSeeds.size();
      return anomaly().kind()
          + (count == 1 ? " in seed " : " in seeds ")
          + seeds
          + (unnamed == 0 ? "" : " and " + unnamed + " more");
    }
  }

  private final Map<String, Group> groupsByKind = new HashMap<>();

  void add(Run invalid) {
    Anomaly gravest = invalid.gravestAnomaly();
    groupsByKind.merge(
        gravest.kind(), new Group(1, List.of(invalid.seed()), invalid), Group::merge);
  }

  long count() {
    return groupsByKind.values().stream().mapToLong(Group::count).sum();
  }

  /** Returns the groups, gravest first. */
  List<Group> groups() {
    return groupsByKind.values().stream()
        .sorted(
            Comparator.comparing(Group::anomaly, AnomalyKinds.GRAVEST_FIRST)
                .thenComparingLong(group -> group.run().seed()))
        .toList();
  }

  Optional<Group> gravest() {
    return groups().stream().findFirst();
  }
}
