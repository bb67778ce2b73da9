package dev.glomers.part;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The parameters of any test, official or not: a workload and the values of its {@linkplain
 * TestOption options}, with the names and units of the command {@code maelstrom test}.
 *
 * <p>The name is narrower than the meaning. Only the instances from {@link Part#tests} are official
 * tests. A test with the user's options, a random test of a swarm and a shrunk test are instances
 * of this record too.
 *
 * <pre>{@code
 * OfficialTest official = Parts.find().get("3d").tests().get(0);
 * OfficialTest custom = OfficialTest.of("broadcast").nodeCount(25).rate(100).build();
 * OfficialTest partitioned = official.but().nemesis(List.of("partition")).build();
 * }</pre>
 *
 * @param workload the name of the Maelstrom workload, such as {@code broadcast}, which determines
 *     the clients' requests and the checker
 * @param values the value of each option; an unset option without a default is absent
 */
public record OfficialTest(String workload, Map<TestOption<?>, Object> values) {
  private static final int SLOW_CONSTANT_LATENCY_MILLIS = 1000;
  private static final int SLOW_RANDOM_LATENCY_MILLIS = 500;

  /**
   * Creates a test and validates its options.
   *
   * @throws IllegalArgumentException if an option has an invalid value; the message names the
   *     option
   */
  public OfficialTest(String workload, Map<TestOption<?>, Object> values) {
    this.workload = workload;
    this.values = Map.copyOf(values);
    TestOption.ALL.forEach(this::requireInRange);
    if (find(TestOption.FAULTS).isPresent() != find(TestOption.OPERATIONS).isPresent()) {
      TestOption<?> given =
          find(TestOption.FAULTS).isPresent() ? TestOption.FAULTS : TestOption.OPERATIONS;
      throw given.invalidValue(
          "faults and operations must be given together", TestOption.format(get(given)));
    }
    if (requestedClients() < 1 || requestedClients() > Integer.MAX_VALUE) {
      throw TestOption.CONCURRENCY.invalidValue(
          "out of range", concurrency() + " (allowed: 1 to " + Integer.MAX_VALUE + " clients)");
    }
    // The negated form of this condition also rejects NaN.
    if (!(share() >= 0 && share() <= 1)) {
      throw TestOption.AVAILABILITY.invalidValue(
          "out of range", get(TestOption.AVAILABILITY) + " (allowed: 0 to 1, or total)");
    }
  }

  private <T> void requireInRange(TestOption<T> option) {
    if (!find(option).stream().allMatch(option.validator())) {
      throw option.invalidValue("out of range", TestOption.format(get(option)));
    }
  }

  /** Returns a builder for a test of this workload, with every option at its default. */
  public static Builder of(String workload) {
    Map<TestOption<?>, Object> defaults = new HashMap<>();
    for (TestOption<?> option : TestOption.ALL) {
      if (option.defaultValue() != null) {
        defaults.put(option, option.defaultValue());
      }
    }
    return new Builder(workload, defaults);
  }

  /**
   * Returns a copy of this test that inherits options from a previous test. Only the options that
   * Maelstrom lacks, such as {@code --heal}, are inherited, and only where this test leaves them at
   * their defaults.
   */
  public OfficialTest after(OfficialTest previous) {
    Map<TestOption<?>, Object> merged = new HashMap<>(values);
    for (TestOption<?> option : TestOption.nonMaelstromOptions()) {
      Object value = previous.values.get(option);
      if (value != null && Objects.equals(values.get(option), option.defaultValue())) {
        merged.put(option, value);
      }
    }
    return new OfficialTest(workload, merged);
  }

  /** Returns a builder that starts with this test's options, for making a modified copy. */
  public Builder but() {
    return new Builder(workload, new HashMap<>(values));
  }

  /** Returns the value of an option, or empty if the option is unset and has no default. */
  @SuppressWarnings("unchecked") // The builder maps a TestOption<T> only to a value of type T.
  public <T> Optional<T> find(TestOption<T> option) {
    return Optional.ofNullable((T) values.get(option));
  }

  /**
   * Returns the value of an option that is set or has a default.
   *
   * @throws java.util.NoSuchElementException if the option has no value
   */
  public <T> T get(TestOption<T> option) {
    return find(option).orElseThrow();
  }

  public int nodeCount() {
    return find(TestOption.NODES).map(List::size).orElseGet(() -> get(TestOption.NODE_COUNT));
  }

  /** Returns the IDs of the nodes: the names that the test gives, or else the default IDs. */
  public List<String> nodeIds() {
    return find(TestOption.NODES).orElseGet(() -> NodeNames.defaults(nodeCount()));
  }

  /**
   * Returns the number of clients as written: {@code 6} in total, or {@code 2n} for two per node.
   */
  public String concurrency() {
    return get(TestOption.CONCURRENCY);
  }

  /** Returns the number of operations per second that all clients together attempt. */
  public double rate() {
    return get(TestOption.RATE);
  }

  /** Returns the duration, in seconds, of the main phase, in which the faults occur. */
  public int timeLimit() {
    return get(TestOption.TIME_LIMIT);
  }

  /** Returns the mean one-way delay of a message between servers, in milliseconds. */
  public int latency() {
    return get(TestOption.LATENCY);
  }

  /** Returns the name of the probability distribution of message delays. */
  public String latencyDist() {
    return get(TestOption.LATENCY_DIST);
  }

  /** Returns the shape of the neighbor graph that the broadcast workload suggests to the nodes. */
  public String topology() {
    return get(TestOption.TOPOLOGY);
  }

  /** Returns the kinds of faults to inject, such as {@code partition}. */
  public List<String> nemesis() {
    return get(TestOption.NEMESIS);
  }

  /** Returns the mean number of seconds for which a fault stays on, and then stays off. */
  public double nemesisInterval() {
    return get(TestOption.NEMESIS_INTERVAL);
  }

  /** Returns the required availability as written; {@link #share} returns it as a number. */
  public Optional<String> availability() {
    return find(TestOption.AVAILABILITY);
  }

  public List<String> consistencyModels() {
    return get(TestOption.CONSISTENCY_MODELS);
  }

  /** Returns the number of keys that the clients use at any one time. */
  public int keyCount() {
    return get(TestOption.KEY_COUNT);
  }

  public int maxTxnLength() {
    return get(TestOption.MAX_TXN_LENGTH);
  }

  public int maxWritesPerKey() {
    return get(TestOption.MAX_WRITES_PER_KEY);
  }

  /**
   * Returns whether the network is so slow that two round trips between nodes may exceed the
   * clients' timeout. Even a correct node may then reply too late. The threshold is lower for
   * random latencies, because single delays exceed the mean.
   */
  public boolean isSlow() {
    boolean isConstant = latencyDist().equals("constant");
    return latency() >= (isConstant ? SLOW_CONSTANT_LATENCY_MILLIS : SLOW_RANDOM_LATENCY_MILLIS);
  }

  /** Returns the total number of concurrent clients. */
  public int clients() {
    return (int) requestedClients();
  }

  /**
   * Computes the number of clients as a double, so that it cannot overflow before its range check.
   */
  private double requestedClients() {
    String text = concurrency();
    boolean isPerNode = text.endsWith("n");
    String number = isPerNode ? text.substring(0, text.length() - 1) : text;
    try {
      long count = number.isEmpty() && isPerNode ? 1 : Long.parseLong(number);
      return count * (isPerNode ? (double) nodeCount() : 1);
    } catch (NumberFormatException e) {
      throw TestOption.CONCURRENCY.invalidValue(
          "expected a number of clients such as 6, or a number per node such as 2n", text);
    }
  }

  /**
   * Returns the required availability: the fraction of operations that must succeed, from 0 to 1.
   */
  public double share() {
    String share = availability().orElse("0");
    try {
      return share.equals("total") ? 1 : Double.parseDouble(share);
    } catch (NumberFormatException e) {
      throw TestOption.AVAILABILITY.invalidValue("neither a number nor total", share);
    }
  }

  /**
   * Returns the command-line arguments with which {@code maelstrom test} runs this test. Options at
   * their defaults are omitted, and so are the options that Maelstrom lacks.
   */
  public List<String> flags() {
    Map<String, String> defaults = of(workload).build().options();
    // The official commands always spell out these two options, even at their defaults.
    defaults.keySet().removeAll(List.of("--node-count", "--time-limit"));
    Map<String, String> explicit = options();
    explicit.entrySet().removeAll(defaults.entrySet());
    TestOption.nonMaelstromOptions().forEach(option -> explicit.remove("--" + option.name()));
    List<String> flags = new ArrayList<>(List.of("-w", workload));
    explicit.forEach((name, value) -> flags.addAll(List.of(name, value)));
    return flags;
  }

  /** Returns a copy of this test in which every option that Maelstrom lacks is at its default. */
  public OfficialTest withOnlyMaelstromOptions() {
    Map<TestOption<?>, Object> reset = new HashMap<>(values);
    for (TestOption<?> option : TestOption.nonMaelstromOptions()) {
      reset.compute(option, (unused, value) -> option.defaultValue());
    }
    return new OfficialTest(workload, reset);
  }

  /**
   * Returns whether every option that Maelstrom lacks is at its default, or {@linkplain
   * TestOption#keepsTestOfficial keeps the test official}.
   */
  public boolean usesOnlyMaelstromOptions() {
    return TestOption.nonMaelstromOptions().stream()
        .filter(option -> !option.keepsTestOfficial())
        .filter(option -> !Objects.equals(values.get(option), false)) // The flag is off.
        .allMatch(option -> Objects.equals(values.get(option), option.defaultValue()));
  }

  /**
   * Returns every option that has a value, in command-line form: for example, {@code --rate} maps
   * to {@code 100}. A flag that is switched on maps to the empty string.
   */
  public Map<String, String> options() {
    Map<String, String> options = new LinkedHashMap<>();
    for (TestOption<?> option : TestOption.ALL) {
      find(option).ifPresent(value -> options.put("--" + option.name(), TestOption.format(value)));
    }
    return options;
  }

  /**
   * Builds an {@link OfficialTest}. Each setter takes its value in the unit of the accessor with
   * the same name. Ranges are checked by {@link #build}.
   */
  public static final class Builder {
    private final String workload;
    private final Map<TestOption<?>, Object> values;

    private Builder(String workload, Map<TestOption<?>, Object> values) {
      this.workload = workload;
      this.values = values;
    }

    /** Sets an option. The names of the nodes and the number of nodes replace each other. */
    public <T> Builder with(TestOption<T> option, T value) {
      if (option.equals(TestOption.NODES) || option.equals(TestOption.NODE_COUNT)) {
        values.remove(TestOption.NODES);
        values.remove(TestOption.NODE_COUNT);
      }
      values.put(option, value);
      return this;
    }

    /**
     * Parses a value as it is written on the command line, and sets the option to that value.
     *
     * @throws IllegalArgumentException if the text is malformed; the message names the option
     */
    public <T> Builder read(TestOption<T> option, String text) {
      return with(option, option.parse(text));
    }

    /** Unsets an option that has no default. */
    public Builder without(TestOption<?> option) {
      values.remove(option);
      return this;
    }

    /** Sets the number of nodes. If the test names enough nodes, the first of these remain. */
    public Builder nodeCount(int value) {
      if (values.get(TestOption.NODES) instanceof List<?> names
          && value > 0
          && value <= names.size()) {
        return with(TestOption.NODES, names.stream().limit(value).map(String::valueOf).toList());
      }
      return with(TestOption.NODE_COUNT, value);
    }

    public Builder concurrency(String value) {
      return with(TestOption.CONCURRENCY, value);
    }

    public Builder rate(double value) {
      return with(TestOption.RATE, value);
    }

    public Builder timeLimit(int value) {
      return with(TestOption.TIME_LIMIT, value);
    }

    public Builder latency(int value) {
      return with(TestOption.LATENCY, value);
    }

    public Builder latencyDist(String value) {
      return with(TestOption.LATENCY_DIST, value);
    }

    public Builder topology(String value) {
      return with(TestOption.TOPOLOGY, value);
    }

    public Builder nemesis(List<String> value) {
      return read(TestOption.NEMESIS, TestOption.format(value));
    }

    public Builder nemesisInterval(double value) {
      return with(TestOption.NEMESIS_INTERVAL, value);
    }

    public Builder availability(Optional<String> value) {
      values.remove(TestOption.AVAILABILITY);
      value.ifPresent(share -> with(TestOption.AVAILABILITY, share));
      return this;
    }

    public Builder consistencyModels(List<String> value) {
      return with(TestOption.CONSISTENCY_MODELS, value);
    }

    public Builder keyCount(int value) {
      return with(TestOption.KEY_COUNT, value);
    }

    public Builder maxTxnLength(int value) {
      return with(TestOption.MAX_TXN_LENGTH, value);
    }

    public Builder maxWritesPerKey(int value) {
      return with(TestOption.MAX_WRITES_PER_KEY, value);
    }

    public OfficialTest build() {
      return new OfficialTest(workload, values);
    }
  }
}
