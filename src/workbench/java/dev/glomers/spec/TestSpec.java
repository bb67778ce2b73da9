package dev.glomers.spec;

import dev.glomers.guest.UserEnvironment;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Solution;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.Intervention;
import dev.glomers.simulation.Simulation;
import dev.glomers.support.error.InvalidSettingException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A test as one value: everything that is needed to run the test again. Command lines, saved
 * failures, sweep lines and the visualizer's addresses are all read into this record and written
 * from it.
 *
 * <p>A spec names a part, and lists only the deviations from that part's file. There are three
 * kinds of deviations, which are independent because each has a different recipient:
 *
 * <ul>
 *   <li><b>Options</b>, such as {@code --rate 100}, change <em>the test</em>: the cluster's size,
 *       the clients, the network and the faults. {@link #applyOptionsTo} applies them.
 *   <li><b>Properties</b>, such as {@code -Dglomers.gossip.interval=1s}, change <em>the nodes'
 *       configuration</em>. {@code PartSelector} applies them to the part.
 *   <li><b>Modes</b>, such as {@code --swarm}, change <em>how the tester runs the seeds</em>. The
 *       session asks for them with {@link #has}.
 * </ul>
 *
 * <p>The one overlap is that a property such as {@code glomers.part.rate} redefines the part's
 * official test. The properties are applied first, so the option {@code --rate} overrides it.
 *
 * <pre>{@code
 * TestSpec spec = TestSpec.of("3d").option(TestOption.NEMESIS, "kill").seed(7).build();
 * TestSpec again = spec.but().seed(8).build();
 * }</pre>
 *
 * @param runner whether the nodes run in the simulator or as real processes
 * @param part the name or number of a part. A session also accepts the names that select several
 *     parts, such as {@code all}.
 * @param isWorkload whether {@code part} instead names a workload, which is tested with Maelstrom's
 *     default options
 * @param program the user's own node, or null to test one of this project's solutions
 * @param options the options that override the part's official test, in their textual form. They
 *     include the plan of a shrunk run, as {@code faults} and {@code operations}. A flag that is
 *     switched on maps to the empty string.
 * @param properties the configuration properties that override the part's files. They include the
 *     choice of a {@link Solution}.
 * @param modes the modes that are switched on
 * @param seed the seed, or the first seed of a sweep; empty to let the session choose
 * @param interventions the faults and requests that the user has injected in the visualizer, such
 *     as {@code 2.5 kill n1}
 * @param savedIn the saved failure that a command has to name in order to repeat this test, or null
 *     if the options and the seed suffice
 */
public record TestSpec(
    Runner runner,
    String part,
    boolean isWorkload,
    @Nullable UserProgram program,
    Map<TestOption<?>, String> options,
    Map<String, String> properties,
    Set<Mode> modes,
    OptionalLong seed,
    List<String> interventions,
    @Nullable Path savedIn) {

  /** Where the nodes run. */
  public enum Runner {
    /** In the deterministic simulator, on a virtual clock. */
    SIMULATOR("simulate"),

    /** As real processes, on the real clock. */
    PROCESSES("test");

    final String command;

    Runner(String command) {
      this.command = command;
    }
  }

  /**
   * A switch for the tester. Unlike a {@link TestOption}, a mode cannot be set in a part's file.
   */
  public enum Mode {
    /** Each seed also picks the size of the test and a subset of the faults. */
    SWARM("--swarm"),

    /** Each seed runs twice more, and fails if the runs differ. */
    CHECK_DETERMINISM("--reconcile"),

    /** A run of real processes continues even after it is certain to fail. */
    RUN_TO_END("--run-to-end");

    final String flag;

    Mode(String flag) {
      this.flag = flag;
    }
  }

  /** Returns a builder that starts with the unchanged official test of a part, in the simulator. */
  public static Builder of(String part) {
    return new Builder(part);
  }

  /** Returns a builder that starts with the default test of a workload. */
  public static Builder ofWorkload(String workload) {
    Builder builder = new Builder(workload);
    builder.isWorkload = true;
    return builder;
  }

  /** Returns a builder that starts with this test, for making a modified copy. */
  public Builder but() {
    return new Builder(this);
  }

  /**
   * Returns a copy that runs the same test in another terminal or directory. Its properties include
   * the {@linkplain Part#overridden settings from outside the project's files}, and the names of
   * the variables that a simulated module gets.
   *
   * @param configured this test's part, with this test's properties
   */
  public TestSpec withOutsideSettings(Part configured) {
    boolean runsModule = program != null && runner == Runner.SIMULATOR;
    Map<String, String> variables = runsModule ? UserEnvironment.describePassed() : Map.of();
    return but().properties(configured.overridden()).properties(variables).build();
  }

  public boolean has(Mode mode) {
    return modes.contains(mode);
  }

  /** Returns whether this test names {@code all} instead of one part or challenge. */
  public boolean selectsAllParts() {
    return part.equals(PartSelector.ALL);
  }

  /** Returns whether the official test is unchanged, so that the part's limits apply. */
  public boolean isOfficial() {
    return options.keySet().stream().allMatch(TestOption::keepsTestOfficial)
        && !has(Mode.SWARM)
        && interventions.isEmpty();
  }

  /** Returns whether this test lists its faults and operations, as the result of shrinking does. */
  public boolean isShrunk() {
    return options.containsKey(TestOption.FAULTS);
  }

  /**
   * Returns a copy of a part's official test with this test's options applied.
   *
   * @throws IllegalArgumentException if an option has an invalid value; the message names it
   */
  public OfficialTest applyOptionsTo(OfficialTest official) {
    OfficialTest.Builder test = official.but();
    options.forEach((option, text) -> test.read(option, text));
    return test.build();
  }

  /**
   * Returns a copy of a simulation that applies this test's interventions.
   *
   * @throws IllegalArgumentException if an intervention is malformed, names an unknown node, or
   *     would come too late for real processes
   */
  public Simulation addInterventionsTo(Simulation simulation) {
    try {
      List<Intervention> parsed = interventions.stream().map(Intervention::parse).toList();
      int limit = simulation.test().timeLimit();
      if (runner == Runner.PROCESSES
          && parsed.stream().anyMatch(each -> each.timeNanos() >= limit * 1_000_000_000L)) {
        throw new IllegalArgumentException(
            "an action must precede the time limit of " + limit + " s");
      }
      return simulation.with(parsed);
    } catch (IllegalArgumentException e) {
      throw new InvalidSettingException("--do: " + e.getMessage(), e);
    }
  }

  /** Builds a {@link TestSpec}. */
  public static final class Builder {
    private Runner runner = Runner.SIMULATOR;
    private String part;
    private boolean isWorkload;
    private @Nullable UserProgram program;
    private final Map<TestOption<?>, String> options = new LinkedHashMap<>();
    private final Map<String, String> properties = new TreeMap<>();
    private final Set<Mode> modes = new TreeSet<>();
    private OptionalLong seed = OptionalLong.empty();
    private final List<String> interventions = new ArrayList<>();
    private @Nullable Path savedIn;

    private Builder(String part) {
      this.part = part;
    }

    private Builder(TestSpec original) {
      runner = original.runner;
      part = original.part;
      isWorkload = original.isWorkload;
      program = original.program;
      options.putAll(original.options);
      properties.putAll(original.properties);
      modes.addAll(original.modes);
      seed = original.seed;
      interventions.addAll(original.interventions);
      savedIn = original.savedIn;
    }

    public Builder runner(Runner value) {
      runner = value;
      return this;
    }

    public Builder part(String name) {
      part = name;
      isWorkload = false;
      return this;
    }

    public Builder program(@Nullable UserProgram value) {
      program = value;
      return this;
    }

    /**
     * Sets an option. If the option takes a list and already has elements, the new elements are
     * appended, as they are when the option is repeated on a command line.
     */
    public Builder option(TestOption<?> option, String text) {
      String earlier = options.getOrDefault(option, "none");
      if (option.isList() && !earlier.equals("none")) {
        options.put(option, earlier + "," + text);
      } else {
        options.put(option, option.isFlag() && text.equals("true") ? "" : text);
      }
      return this;
    }

    /**
     * Replaces all options with those that turn each of a part's official tests into a given test.
     *
     * @param officialTests the part's tests, or an empty list to spell out every option
     */
    public Builder optionsOf(OfficialTest test, List<OfficialTest> officialTests) {
      options.clear();
      for (Map.Entry<String, String> option : test.options().entrySet()) {
        boolean isImplied =
            !officialTests.isEmpty()
                && officialTests.stream()
                    .allMatch(official -> official.options().entrySet().contains(option));
        if (!isImplied) {
          option(TestOption.named(option.getKey().substring("--".length())), option.getValue());
        }
      }
      return this;
    }

    /** Adds properties, which override earlier properties of the same names. */
    public Builder properties(Map<String, String> values) {
      properties.putAll(values);
      return this;
    }

    /** Switches a mode on if the condition is true. */
    public Builder modeIf(boolean condition, Mode mode) {
      if (condition) {
        modes.add(mode);
      }
      return this;
    }

    public Builder seed(long value) {
      seed = OptionalLong.of(value);
      return this;
    }

    /** Replaces the interventions. */
    public Builder interventions(List<String> actions) {
      interventions.clear();
      interventions.addAll(actions);
      return this;
    }

    public Builder savedIn(@Nullable Path file) {
      savedIn = file;
      return this;
    }

    /** Returns the test. The values of its options are checked only by {@link #applyOptionsTo}. */
    public TestSpec build() {
      Map<TestOption<?>, String> effective = new LinkedHashMap<>(options);
      if (effective.containsKey(TestOption.NODE_COUNT)) {
        effective.remove(TestOption.NODES); // The count overrides the names, as in Maelstrom.
      }
      return new TestSpec(
          runner,
          part,
          isWorkload,
          program,
          Collections.unmodifiableMap(effective),
          Collections.unmodifiableMap(new TreeMap<>(properties)),
          Collections.unmodifiableSet(new TreeSet<>(modes)),
          seed,
          List.copyOf(interventions),
          savedIn);
    }
  }
}
