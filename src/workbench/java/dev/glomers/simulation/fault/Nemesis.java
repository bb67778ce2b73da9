package dev.glomers.simulation.fault;

import dev.glomers.part.OfficialTest;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.fault.Injection.Target;
import dev.glomers.simulation.network.RandomDraws;
import dev.glomers.simulation.network.RandomStreams;
import dev.glomers.simulation.world.Servers;
import dev.glomers.simulation.world.World;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * The scheduler of a run's faults. It alternately starts and stops each fault of the test,
 * independently of the other faults. Only kills and pauses share a timer, which toggles one of them
 * at random. An outage can therefore last for any number of intervals.
 *
 * <p>As in Jepsen, a fault first starts immediately, and the time until it is next started or
 * stopped is uniform between zero and twice the test's nemesis interval. The occurrences of a fault
 * are numbered from 0, so {@code kill 2} names the third time that nodes are killed.
 */
public final class Nemesis {
  /** The name of the permanent fault that affects the nodes which {@link #heal} leaves out. */
  private static final String PERMANENT_FAULT = "outside the core";

  private static final List<Fault> OUTAGES = List.of(Fault.KILL, Fault.PAUSE);

  private final World world;
  private final Target target;

  /** The only occurrences, such as {@code kill 0}, that may happen. If absent, all may happen. */
  private final Optional<List<String>> allowedOccurrences;

  private final double meanIntervalNanos;
  private final Map<Fault, FaultSchedule> schedules = new LinkedHashMap<>();
  private final Set<String> occurrences = new LinkedHashSet<>();
  private boolean frozen;

  /** The state in which a node that is never healed stays until the end of the run. */
  private enum PermanentFailure {
    KILLED("killed"),
    PAUSED("paused"),
    ISOLATED("cut off");

    /** The name of this state in traces and in the counts of fault effects. */
    private final String label;

    PermanentFailure(String label) {
      this.label = label;
    }
  }

  /** Creates a nemesis for a test's faults, which may kill only the {@code killableNodes}. */
  public Nemesis(World world, Servers servers, OfficialTest test, List<String> killableNodes) {
    this.world = world;
    target = new Target(world, servers, killableNodes);
    allowedOccurrences = test.find(TestOption.FAULTS);
    meanIntervalNanos = test.nemesisInterval() * 1e9;
    for (String id : test.nemesis()) {
      Fault fault = Fault.withId(id).orElseThrow();
      schedules.put(fault, new FaultSchedule(fault));
    }
  }

  /** Starts every fault of the test, and keeps stopping and restarting each at random intervals. */
  public void start() {
    boolean sharesTimer = schedules.keySet().containsAll(OUTAGES) && !world.hasSimpleOutages();
    for (Fault fault : schedules.keySet()) {
      if (!sharesTimer || !OUTAGES.contains(fault)) {
        runTimer(List.of(fault), intervalsOf(fault, world.random()));
      } else if (fault == Fault.KILL) {
        runTimer(OUTAGES, intervalsOf(fault, world.random()));
      }
    }
  }

  /** Toggles one of the faults now, and again after each random interval. */
  private void runTimer(List<Fault> faults, RandomGenerator random) {
    if (frozen) {
      return;
    }
    Fault fault = faults.size() == 1 ? faults.get(0) : RandomDraws.pick(faults, random);
    Objects.requireNonNull(schedules.get(fault)).toggle();
    long intervalNanos = (long) drawInterval(meanIntervalNanos, random);
    world.clock().after(intervalNanos, () -> runTimer(faults, random));
  }

  /** Neither starts nor stops any more faults. The faults that are active stay active. */
  public void freeze() {
    frozen = true;
  }

  /** Returns the fault occurrences that have started so far, such as {@code kill 0}. */
  public Set<String> occurrences() {
    return Collections.unmodifiableSet(occurrences);
  }

  /**
   * Ends all faults permanently for the given nodes. Each other node is killed, paused or isolated
   * for the rest of the run.
   */
  public void heal(Set<String> healedNodes) {
    freeze();
    schedules.values().forEach(FaultSchedule::stop);

    RandomGenerator random = world.random().of(PERMANENT_FAULT);
    Map<String, String> failureLabels = new LinkedHashMap<>();
    Set<String> isolatedNodes = new LinkedHashSet<>();
    for (String id : world.nodeIds()) {
      if (healedNodes.contains(id)) {
        continue;
      }
      PermanentFailure failure = RandomDraws.pick(possibleFailures(id), random);
      if (failure == PermanentFailure.PAUSED && !target.servers().node(id).isAlive()) {
        // A disk fault has crashed the node. Isolation keeps it out of the core once it restarts.
        failure = PermanentFailure.ISOLATED;
      }
      switch (failure) {
        case KILLED -> target.servers().node(id).kill();
        case PAUSED -> target.servers().node(id).pause();
        case ISOLATED -> isolatedNodes.add(id);
      }
      world.faults().countEffect(PERMANENT_FAULT + ": " + failure.label);
      failureLabels.put(id, failure.label);
    }
    if (!failureLabels.isEmpty()) {
      Partition isolation = Partition.isolating(isolatedNodes, world.nodeIds());
      world.faults().partition(PERMANENT_FAULT, isolation.blockedSenders());
      world.trace().faultStarted(world.nowNanos(), PERMANENT_FAULT, "for ever: " + failureLabels);
    }
  }

  /**
   * Returns the permanent failures that match the test's faults for one node. Isolation stands in
   * for every fault other than killing or pausing that node, and for a test without faults.
   */
  private List<PermanentFailure> possibleFailures(String id) {
    List<PermanentFailure> failures = new ArrayList<>();
    if (schedules.containsKey(Fault.KILL) && target.killableNodes().contains(id)) {
      failures.add(PermanentFailure.KILLED);
    }
    if (schedules.containsKey(Fault.PAUSE)) {
      failures.add(PermanentFailure.PAUSED);
    }
    boolean hasOtherFaults = schedules.size() > failures.size();
    if (failures.isEmpty() || hasOtherFaults) {
      failures.add(PermanentFailure.ISOLATED);
    }
    return failures;
  }

  static RandomGenerator intervalsOf(Fault fault, RandomStreams random) {
    return random.of("times of " + fault.id());
  }

  /** Draws the time until a fault next starts or stops, in the unit of the mean. */
  static double drawInterval(double mean, RandomGenerator intervals) {
    return intervals.nextDouble() * 2 * mean;
  }

  /** The state of one fault, which is alternately started and stopped. */
  private final class FaultSchedule {
    private final String name;
    private final Injection injection;

    /** How often the fault was toggled. It starts at even counts and stops at odd ones. */
    private int toggleCount;

    private boolean active;

    FaultSchedule(Fault fault) {
      name = fault.id();
      injection = fault.injection();
    }

    void toggle() {
      if (toggleCount % 2 == 0) {
        startIfAllowed(toggleCount / 2);
      } else {
        stop();
      }
      toggleCount++;
    }

    private void startIfAllowed(int number) {
      String occurrence = name + " " + number;
      if (allowedOccurrences.isEmpty() || allowedOccurrences.get().contains(occurrence)) {
        active = true;
        occurrences.add(occurrence);
        world.faults().countEffect(name + FaultEffects.STARTED_SUFFIX);
        String description = injection.start().apply(target, world.random().of(name, number));
        world.trace().faultStarted(world.nowNanos(), name, description);
      }
    }

    void stop() {
      if (active) {
        active = false;
        injection.stop().accept(target);
        world.trace().faultEnded(world.nowNanos(), name);
      }
    }
  }
}
