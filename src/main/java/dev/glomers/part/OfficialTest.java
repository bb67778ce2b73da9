package dev.glomers.part;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * A test, such as an official command: a workload and its {@linkplain TestOption options}, with the
 * names and units of {@code maelstrom test}.
 *
 * @param values of the options that have one
 */
public record OfficialTest(String workload, Map<TestOption<?>, Object> values) {
  /** An {@link IllegalArgumentException} names an option that is out of range. */
  public OfficialTest(String workload, Map<TestOption<?>, Object> values) {
    this.workload = workload;
    this.values = Map.copyOf(values);
    TestOption.ALL.forEach(this::requireFit);
    if (find(TestOption.FAULTS).isPresent() != find(TestOption.OPERATIONS).isPresent()) {
      throw new IllegalArgumentException(
          "glomers.part.faults and glomers.part.operations go together");
    }
    if (requestedClients() < 1 || requestedClients() > Integer.MAX_VALUE) {
      throw TestOption.CONCURRENCY.wrong(
          "out of range", concurrency() + " (allowed: 1 to " + Integer.MAX_VALUE + " clients)");
    }
    if (!(share() >= 0 && share() <= 1)) {
      throw TestOption.AVAILABILITY.wrong(
          "out of range", get(TestOption.AVAILABILITY) + " (allowed: 0 to 1, or total)");
    }
  }

  /**
   * @deprecated Use the builder, which has defaults.
   */
  @Deprecated
  public OfficialTest(
      String workload,
      int nodeCount,
      String concurrency,
      double rate,
      int timeLimit,
      int latency,
      String latencyDist,
      String topology,
      List<String> nemesis,
      double nemesisInterval,
      Optional<String> availability,
      List<String> consistencyModels,
      int keyCount,
      int maxTxnLength,
      int maxWritesPerKey) {
    this(
        workload,
        of(workload)
            .nodeCount(nodeCount)
            .concurrency(concurrency)
            .rate(rate)
            .timeLimit(timeLimit)
            .latency(latency)
            .latencyDist(latencyDist)
            .topology(topology)
            .nemesis(nemesis)
            .nemesisInterval(nemesisInterval)
            .availability(availability)
            .consistencyModels(consistencyModels)
            .keyCount(keyCount)
            .maxTxnLength(maxTxnLength)
            .maxWritesPerKey(maxWritesPerKey)
            .values);
  }

  private <T> void requireFit(TestOption<T> option) {
    if (!find(option).stream().allMatch(option.fits())) {
      throw option.wrong("out of range", TestOption.text(get(option)));
    }
  }

  /** A builder with Maelstrom's defaults. */
  public static Builder of(String workload) {
    Map<TestOption<?>, Object> standard = new HashMap<>();
    for (TestOption<?> option : TestOption.ALL) {
      if (option.standard() != null) {
        standard.put(option, option.standard());
      }
    }
    return new Builder(workload, standard);
  }

  /** This test, with the values of a former one for options of ours that this one does not set. */
  public OfficialTest after(OfficialTest former) {
    Map<TestOption<?>, Object> all = new HashMap<>(values);
    for (TestOption<?> option : TestOption.ours()) {
      Object value = former.values.get(option);
      if (value != null && Objects.equals(values.get(option), option.standard())) {
        all.put(option, value);
      }
    }
    return new OfficialTest(workload, all);
  }

  /** A builder with this test's options. */
  public Builder but() {
    return new Builder(workload, new HashMap<>(values));
  }

  /** An option's value, if it has one. */
  @SuppressWarnings("unchecked") // The builder gives an option only values of its type
  public <T> Optional<T> find(TestOption<T> option) {
    return Optional.ofNullable((T) values.get(option));
  }

  /** The value of an option that always has one. */
  public <T> T get(TestOption<T> option) {
    return find(option).orElseThrow();
  }

  public int nodeCount() {
    return get(TestOption.NODE_COUNT);
  }

  public String concurrency() {
    return get(TestOption.CONCURRENCY);
  }

  public double rate() {
    return get(TestOption.RATE);
  }

  public int timeLimit() {
    return get(TestOption.TIME_LIMIT);
  }

  public int latency() {
    return get(TestOption.LATENCY);
  }

  public String latencyDist() {
    return get(TestOption.LATENCY_DIST);
  }

  public String topology() {
    return get(TestOption.TOPOLOGY);
  }

  public List<String> nemesis() {
    return get(TestOption.NEMESIS);
  }

  public double nemesisInterval() {
    return get(TestOption.NEMESIS_INTERVAL);
  }

  public Optional<String> availability() {
    return find(TestOption.AVAILABILITY);
  }

  public List<String> consistencyModels() {
    return get(TestOption.CONSISTENCY_MODELS);
  }

  public int keyCount() {
    return get(TestOption.KEY_COUNT);
  }

  public int maxTxnLength() {
    return get(TestOption.MAX_TXN_LENGTH);
  }

  public int maxWritesPerKey() {
    return get(TestOption.MAX_WRITES_PER_KEY);
  }

  /** Whether two round trips may well take longer than clients wait. */
  public boolean isSlow() {
    return latency() >= (latencyDist().equals("constant") ? 1000 : 500);
  }

  public int clients() {
    return (int) requestedClients();
  }

  /** The number of clients as a double, which cannot overflow before it is checked. */
  private double requestedClients() {
    String text = concurrency();
    boolean forEachNode = text.endsWith("n");
    String number = forEachNode ? text.substring(0, text.length() - 1) : text;
    try {
      long count = number.isEmpty() && forEachNode ? 1 : Long.parseLong(number);
      return count * (forEachNode ? (double) nodeCount() : 1);
    } catch (NumberFormatException e) {
      throw TestOption.CONCURRENCY.wrong("neither a number nor one followed by n", text);
    }
  }

  /** The share of the operations that must succeed. */
  public double share() {
    String share = availability().orElse("0");
    try {
      return share.equals("total") ? 1 : Double.parseDouble(share);
    } catch (NumberFormatException e) {
      throw TestOption.AVAILABILITY.wrong("neither a number nor total", share);
    }
  }

  /** The flags for {@code maelstrom test}: what it knows, without its defaults. */
  public List<String> flags() {
    Map<String, String> standard = of(workload).build().options();
    // Official commands always have these two
    standard.keySet().removeAll(List.of("--node-count", "--time-limit"));
    Map<String, String> own = options();
    own.entrySet().removeAll(standard.entrySet());
    TestOption.ours().forEach(option -> own.remove("--" + option.name()));
    List<String> flags = new ArrayList<>(List.of("-w", workload));
    own.forEach((name, value) -> flags.addAll(List.of(name, value)));
    return flags;
  }

  /** Whether every option that Maelstrom does not have is at its default. */
  public boolean usesOnlyMaelstromOptions() {
    return TestOption.ours().stream()
        .allMatch(option -> Objects.equals(values.get(option), option.standard()));
  }

  /** The options that have a value, with its text. */
  public Map<String, String> options() {
    Map<String, String> options = new LinkedHashMap<>();
    for (TestOption<?> option : TestOption.ALL) {
      find(option).ifPresent(value -> options.put("--" + option.name(), TestOption.text(value)));
    }
    return options;
  }

  public static final class Builder {
    private final String workload;
    private final Map<TestOption<?>, Object> values;

    private Builder(String workload, Map<TestOption<?>, Object> values) {
      this.workload = workload;
      this.values = values;
    }

    public <T> Builder with(TestOption<T> option, T value) {
      values.put(option, value);
      return this;
    }

    /** Sets an option to what a text means; an exception names an option for which it is none. */
    public <T> Builder read(TestOption<T> option, String text) {
      return with(option, option.read(text));
    }

    public Builder nodeCount(int value) {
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
      return read(TestOption.NEMESIS, TestOption.text(value));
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
