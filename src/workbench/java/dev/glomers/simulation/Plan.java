package dev.glomers.simulation;

import dev.glomers.part.OfficialTest;
import dev.glomers.part.TestOption;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * A selection of the faults and client operations that a seed generates. {@link Run#plan} lists
 * those that took place, and {@link #applyTo} limits a test to a subset of them:
 *
 * <pre>{@code
 * Plan full = simulation.run(7).plan().orElseThrow();
 * Plan smaller = new Plan(List.of("kill 0"), full.operations().headSet(20));
 * Run run = simulation.testing(smaller.applyTo(simulation.test())).run(7);
 * }</pre>
 *
 * @param faults occurrences of faults, by name and number. For example, {@code kill 0} is the first
 *     time that the {@code kill} fault starts.
 * @param operations the numbers of operations, counted from 0 in the order in which they are due.
 *     The final operations after the time limit have no numbers and always take place.
 */
public record Plan(NavigableSet<String> faults, NavigableSet<Integer> operations) {
  public Plan {
    faults = Collections.unmodifiableNavigableSet(faults);
    operations = Collections.unmodifiableNavigableSet(operations);
  }

  public Plan(Collection<String> faults, Collection<Integer> operations) {
    this(new TreeSet<>(faults), new TreeSet<>(operations));
  }

  /** Returns a copy of the test in which only this plan's faults and operations take place. */
  public OfficialTest applyTo(OfficialTest test) {
    return test.but()
        .with(TestOption.FAULTS, List.copyOf(faults))
        .with(TestOption.OPERATIONS, List.copyOf(operations))
        .build();
  }
}
