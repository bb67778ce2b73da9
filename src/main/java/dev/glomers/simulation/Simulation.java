package dev.glomers.simulation;

import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.fault.Faults;
import dev.glomers.simulation.network.Trace;
import dev.glomers.simulation.world.Platform;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs a part's test as Maelstrom runs it. On a virtual clock the same part, nodes and seed give
 * the same run.
 */
public final class Simulation {
  private final OfficialTest test;
  private final Platform platform;

  /** The models that the part's solution keeps besides those that the test asks for. */
  private List<String> keeps = List.of();

  private boolean marking;
  private List<Intervention> interventions = List.of();
  private Consumer<Consumer<Intervention>> director = intervene -> {};
  private OptionalLong endNanos = OptionalLong.empty();

  private Simulation(OfficialTest test, Platform platform) {
    Faults.requireAll(test.nemesis(), platform.faults());
    Faults.requirePlanned(test.find(TestOption.FAULTS).orElse(List.of()), platform.faults());
    Workloads.named(test.workload()); // Throws if there is none
    this.test = test;
    this.platform = platform;
  }

  /**
   * A test of the challenge that a part names, with the part's configuration.
   *
   * @throws NoSuchElementException if that challenge or its workload does not exist
   */
  public static Simulation of(Part part, OfficialTest test) {
    return of(test, Wiring.of(part)).with(copy -> copy.keeps = part.keeps());
  }

  /** A test of other nodes. */
  public static Simulation of(OfficialTest test, NodeFactory nodes) {
    return of(test, new SimulatedPlatform(nodes));
  }

  /** A test of a platform's nodes, which may be processes, on its clock, which may be real. */
  public static Simulation of(OfficialTest test, Platform platform) {
    return new Simulation(test, platform);
  }

  /**
   * @deprecated Use {@link #of(OfficialTest, Platform)}.
   */
  @Deprecated
  public static Simulation of(OfficialTest test, dev.glomers.simulation.Platform platform) {
    return of(test, new PlatformAdapter(platform));
  }

  /** The same test, but at its end the faults end only for these nodes. */
  public Simulation healing(Heal whom) {
    return with(TestOption.HEAL, whom.toString());
  }

  /**
   * The same test with another recovery time: the time between the end of all faults and the final
   * operations, in which the nodes must converge. Maelstrom's is 10 s.
   */
  public Simulation recovering(Duration within) {
    return with(TestOption.RECOVERY, within.toNanos() / 1e9);
  }

  /**
   * The same test with a seq-kv that serves a client which lags by more than 32 states from the
   * oldest state. Maelstrom's, by mistake, may serve it a state older than one that it has seen.
   */
  public Simulation withoutWrapAround() {
    return with(TestOption.NO_WRAP_AROUND, true);
  }

  /** The same test, but only these nodes are ever killed, always the same ones in a run. */
  public Simulation killing(Victims victims) {
    return with(TestOption.VICTIMS, victims.toString());
  }

  private <T> Simulation with(TestOption<T> option, T value) {
    return copy(test.but().with(option, value).build());
  }

  /** The same test, but only these of a seed's faults and operations take place. */
  public Simulation only(Plan part) {
    return copy(part.in(test));
  }

  /** The same test, but it records the situations that its nodes reach. */
  public Simulation marking() {
    return with(copy -> copy.marking = true);
  }

  /**
   * The same test with additional interventions until the faults end.
   *
   * @throws IllegalArgumentException naming the intervention that does not fit
   */
  public Simulation with(List<Intervention> done) {
    done.forEach(each -> each.requireFit(test.nodeCount()));
    return with(copy -> copy.interventions = List.copyOf(done));
  }

  /**
   * The same test on the real clock, with interventions at any time.
   *
   * @param director receives, at the start of a run, a way to intervene at once, on any thread
   */
  public Simulation directed(Consumer<Consumer<Intervention>> director) {
    return with(copy -> copy.director = director);
  }

  /** The same test, but it ends after all events up to a time, in nanoseconds. */
  public Simulation until(long timeNanos) {
    return with(copy -> copy.endNanos = OptionalLong.of(timeNanos));
  }

  /** The options of {@code glomers simulate} that make a part's test this one. */
  public Map<String, String> options() {
    return test.options();
  }

  public OfficialTest test() {
    return test;
  }

  /** The same nodes in another test, healed, killed and so on as in this one unless it says how. */
  public Simulation testing(OfficialTest other) {
    return copy(other.after(test));
  }

  private Simulation copy(OfficialTest other) {
    Simulation copy = new Simulation(other, platform);
    copy.keeps = keeps;
    copy.marking = marking;
    copy.interventions = interventions;
    copy.director = director;
    copy.endNanos = endNanos;
    return copy;
  }

  private Simulation with(Consumer<Simulation> change) {
    Simulation copy = copy(test);
    change.accept(copy);
    return copy;
  }

  /** Runs the test without a trace. */
  public Run run(long seed) {
    return run(seed, Trace.NONE);
  }

  public Run run(long seed, Trace trace) {
    return execution(seed, trace).run();
  }

  /**
   * @deprecated Use {@link #run(long, Trace)}.
   */
  @Deprecated
  public Run run(long seed, dev.glomers.simulation.Trace trace) {
    return execution(seed, trace).run();
  }

  /** The same as a run's {@link Run#withoutHistory}, but sooner. */
  public Run runWithoutHistory(long seed) {
    return execution(seed, Trace.NONE).runWithoutHistory();
  }

  private Execution execution(long seed, Trace trace) {
    Execution execution = new Execution(judged(), platform, marking, seed, trace);
    // What is planned first comes before other events of its time.
    endNanos.ifPresent(execution::endAfter);
    interventions.forEach(execution::plan);
    director.accept(execution::intervene);
    return execution;
  }

  /** The test, with the models that the solution keeps, unless it asks for none. */
  private OfficialTest judged() {
    List<String> models = test.consistencyModels();
    List<String> all = Stream.concat(models.stream(), keeps.stream()).toList();
    return models.isEmpty() ? test : test.but().consistencyModels(all).build();
  }
}
