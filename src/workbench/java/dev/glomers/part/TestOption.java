package dev.glomers.part;

import dev.glomers.support.error.InvalidSettingException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A parameter of a test, such as the number of nodes. An option that this class declares is
 * available everywhere, as a name with a textual value: in a part's file (as {@code
 * glomers.part.<name>}), on the command line (as {@code --<name>}), in saved failures, and in the
 * URL of a run in the visualizer.
 *
 * @param <T> the type of the option's value
 * @param name the name without a prefix, such as {@code node-count}
 * @param placeholder the placeholder for the value in the help text, such as {@code <ms>}; empty if
 *     the option is a flag, which takes no value
 * @param parser the parser of a value; throws {@link IllegalArgumentException} for malformed text
 * @param defaultValue the value in a test that does not set the option, or null if there is none
 * @param validator accepts the parsed values that are in the option's range
 * @param description the help text, shown by {@code --help} and in the visualizer's settings
 */
public record TestOption<T>(
    String name,
    String placeholder,
    Function<String, T> parser,
    @Nullable T defaultValue,
    Predicate<T> validator,
    String description) {
  /**
   * The highest allowed rate of operations or fault changes, per second. At a higher rate the
   * simulator would practically never finish one simulated second.
   */
  private static final int MAX_RATE = 1_000_000;

  /**
   * The longest allowed interval between two operations or fault changes, and the longest recovery
   * period: one day. The bound keeps timestamps in nanoseconds from overflowing.
   */
  private static final int MAX_SECONDS = 86_400;

  /**
   * The highest allowed number of active keys. Clients choose keys from a skewed distribution, so
   * further keys would be used too rarely to make a difference.
   */
  private static final int MAX_KEYS = 60;

  /** A longer jitter or stall would make the clients of a correct node time out. */
  private static final int MAX_JITTER_MILLIS = 100;

  /** A longer start would leave a node too little of its 10 seconds for {@code init}. */
  private static final int MAX_STARTUP_MILLIS = 5000;

  /** A list of sixteen larger values would come close to the size limit of a message. */
  private static final int MAX_PADDING_BYTES = 1_000_000;

  private static final AllowedRange<Integer> POSITIVE = between(1, Integer.MAX_VALUE);
  private static final AllowedRange<Double> RATES =
      new AllowedRange<>(
          "0, or 1/" + MAX_SECONDS + " to " + MAX_RATE, hz -> hz == 0 || isAllowedRate(hz));
  private static final AllowedRange<Double> INTERVALS =
      new AllowedRange<>(
          "1/" + MAX_RATE + " to " + MAX_SECONDS, seconds -> isAllowedRate(1 / seconds));

  /** The textual form of an empty list. */
  private static final String EMPTY_LIST = "none";

  private static final Function<String, Integer> INTEGER = Integer::valueOf;
  private static final Function<String, Double> DECIMAL = Double::valueOf;
  private static final Function<String, String> STRING = String::valueOf;
  private static final Function<String, List<String>> STRING_LIST = new ListOf<>(STRING);

  private static final List<TestOption<?>> DECLARED = new ArrayList<>();

  /** All options in the order of their declaration, which is also their order in any output. */
  public static final List<TestOption<?>> ALL = Collections.unmodifiableList(DECLARED);

  // The options of "maelstrom test", with Maelstrom's defaults.

  // NODES must precede NODE_COUNT, because the option that is read later overrides the other.
  public static final TestOption<List<String>> NODES =
      declare(
          "nodes",
          "<names>",
          NodeNames::parse,
          null,
          "The names of the nodes, separated by commas. As in Maelstrom, --node-count overrides"
              + " this option.");

  public static final TestOption<Integer> NODE_COUNT =
      declare(
          "node-count",
          "<n>",
          INTEGER,
          5,
          POSITIVE,
          "The number of nodes in the cluster, which are named n0, n1 and so on. Without this"
              + " option, -w names its nodes n1 to n5, as Maelstrom does.");

  public static final TestOption<String> CONCURRENCY =
      declare(
          "concurrency",
          "<n>",
          STRING,
          "1n",
          "The number of concurrent clients: 6 means six in total, and 2n means two per node.");

  public static final TestOption<Integer> TIME_LIMIT =
      declare(
          "time-limit",
          "<s>",
          INTEGER,
          60,
          POSITIVE,
          "The duration in seconds of the main phase, in which clients send requests and faults occur.");

  public static final TestOption<Double> RATE =
      declare(
          "rate",
          "<hz>",
          DECIMAL,
          5.0,
          RATES,
          "The number of operations per second that all clients together attempt.");

  public static final TestOption<Integer> LATENCY =
      declare(
          "latency",
          "<ms>",
          INTEGER,
          0,
          between(0, Integer.MAX_VALUE),
          "The mean one-way delay of a message between servers, in milliseconds.");

  public static final TestOption<String> LATENCY_DIST =
      declare(
          "latency-dist",
          "<kind>",
          STRING,
          "constant",
          "The distribution of message delays: constant, uniform or exponential.");

  public static final TestOption<String> TOPOLOGY =
      declare(
          "topology",
          "<shape>",
          STRING,
          "grid",
          "The neighbor graph that the broadcast workload suggests to the nodes: grid, line, total,"
              + " tree, tree2, tree3 or tree4.");

  public static final TestOption<List<String>> NEMESIS =
      declare(
          "nemesis",
          "<fault>",
          STRING_LIST,
          List.of(),
          "The kinds of faults to inject instead of the official test's:"
              + " ${COMPLETION-CANDIDATES}.");

  public static final TestOption<Double> NEMESIS_INTERVAL =
      declare(
          "nemesis-interval",
          "<s>",
          DECIMAL,
          10.0,
          INTERVALS,
          "The mean number of seconds for which each kind of fault stays on, and then stays off.");

  public static final TestOption<String> AVAILABILITY =
      declare(
          "availability",
          "<share>",
          STRING,
          null,
          "The fraction of the operations that must succeed: a number from 0 to 1, or"
              + " 'total' for all of them. If unset, there is no such requirement.");

  public static final TestOption<List<String>> CONSISTENCY_MODELS =
      declare(
          "consistency-models",
          "<model>",
          STRING_LIST,
          List.of(),
          "The consistency models that transactions must satisfy, separated by commas, such"
              + " as read-committed. If none is named, strict-serializable applies.");

  public static final TestOption<Integer> KEY_COUNT =
      declare(
          "key-count",
          "<n>",
          INTEGER,
          10,
          between(1, MAX_KEYS),
          "The number of keys that clients use at any one time, in the kafka and transaction"
              + " workloads.");

  public static final TestOption<Integer> MAX_TXN_LENGTH =
      declare(
          "max-txn-length",
          "<n>",
          INTEGER,
          4,
          POSITIVE,
          "The maximum number of reads and writes in one transaction.");

  public static final TestOption<Integer> MAX_WRITES_PER_KEY =
      declare(
          "max-writes-per-key",
          "<n>",
          INTEGER,
          16,
          POSITIVE,
          "The number of writes to a key after which clients replace that key with a new key.");

  // Maelstrom lacks the following options. Each of them must be listed in nonMaelstromOptions().

  public static final TestOption<String> VICTIMS =
      declare(
          "victims",
          "<nodes>",
          new OneOf(List.of("one", "minority", "all")),
          "all",
          "The nodes that the kill fault may crash, each any number of times: 'one',"
              + " 'minority' (fewer than half) or 'all'.");

  public static final TestOption<String> HEAL =
      declare(
          "heal",
          "<nodes>",
          new OneOf(List.of("all", "core", "none")),
          "all",
          "The nodes whose faults end at the time limit. With 'all', every node must"
              + " recover. With 'core', a majority must recover while the other nodes stay"
              + " partitioned, crashed or paused. With 'none', the faults never end and only"
              + " safety is checked.");

  public static final TestOption<Double> RECOVERY =
      declare(
          "recovery",
          "<s>",
          DECIMAL,
          10.0,
          between(0, MAX_SECONDS),
          "The number of seconds that the nodes get to converge, between the end of the"
              + " faults and the clients' final operations.");

  public static final TestOption<Boolean> NO_WRAP_AROUND =
      declare(
          "no-wrap-around",
          "",
          text -> !text.equalsIgnoreCase("false"),
          null,
          "Turn off the imitation of a bug in Maelstrom's seq-kv service, which serves the wrong"
              + " version to a client that lags more than 32 versions behind.");

  public static final TestOption<Boolean> NEW_CLIENTS =
      declare(
          "new-clients",
          "",
          text -> !text.equalsIgnoreCase("false"),
          null,
          "Open a new client after every operation with an unknown outcome, even in the"
              + " workloads in which Maelstrom keeps the client.");

  public static final TestOption<Boolean> SIMPLE_OUTAGES =
      declare(
          "simple-outages",
          "",
          text -> !text.equalsIgnoreCase("false"),
          null,
          "Unlike Maelstrom, drop every message to a killed node and none to a paused node, and"
              + " time kills and pauses independently.");

  public static final TestOption<Integer> JITTER =
      declare(
          "jitter",
          "<ms>",
          INTEGER,
          null,
          between(0, MAX_JITTER_MILLIS),
          "The longest time for which every message waits before it enters the network.");

  public static final TestOption<Integer> STALLS =
      declare(
          "stalls",
          "<ms>",
          INTEGER,
          null,
          between(0, MAX_JITTER_MILLIS),
          "The longest time for which a node, client or service stalls now and then, as"
              + " on a busy machine.");

  public static final TestOption<Integer> STARTUP =
      declare(
          "startup",
          "<ms>",
          INTEGER,
          null,
          between(0, MAX_STARTUP_MILLIS),
          "The longest time that launching the nodes and sending them init and topology"
              + " adds to the start, as under Maelstrom.");

  public static final TestOption<Integer> BURST =
      declare(
          "burst",
          "<n>",
          INTEGER,
          null,
          POSITIVE,
          "The number of operations that are due at the same instant. The mean rate stays the"
              + " same, and each client still waits for its reply.");

  public static final TestOption<Integer> PADDING =
      declare(
          "padding",
          "<bytes>",
          INTEGER,
          null,
          between(0, MAX_PADDING_BYTES),
          "Send each value of the lin-kv and txn-list-append workloads as a string: its number,"
              + " followed by this many spaces.");

  public static final TestOption<Integer> ASSIGN_EVERY =
      declare(
          "assign-every",
          "<n>",
          INTEGER,
          null,
          POSITIVE,
          "Make one in this many operations of the kafka workload an assignment, which lists"
              + " committed offsets. Maelstrom makes one in 64.");

  public static final TestOption<List<String>> FAULTS =
      declare(
          "faults",
          "<fault n>",
          STRING_LIST,
          null,
          "Inject only these of the faults that the seed generates, or 'none'. A fault is"
              + " given by its kind and index: 'kill 0' is the first kill. Requires"
              + " --operations.");

  public static final TestOption<List<Integer>> OPERATIONS =
      declare(
          "operations",
          "<n>",
          new ListOf<>(INTEGER),
          null,
          "Run only these of the client operations that the seed generates before the time"
              + " limit, or 'none'. An operation is given by its index, starting at 0. Requires"
              + " --faults.");

  /**
   * A parser that accepts one of a fixed set of keywords, in any case.
   *
   * @param keywords the accepted keywords, in lower case
   */
  public record OneOf(List<String> keywords) implements Function<String, String> {
    @Override
    public String apply(String text) {
      String keyword = text.toLowerCase(Locale.ROOT);
      if (!keywords.contains(keyword)) {
        throw new IllegalArgumentException("expected one of " + String.join(", ", keywords));
      }
      return keyword;
    }
  }

  /** A parser of comma-separated values. The text {@code none} stands for the empty list. */
  record ListOf<T>(Function<String, T> elementParser) implements Function<String, List<T>> {
    @Override
    public List<T> apply(String text) {
      return text.equals(EMPTY_LIST)
          ? List.of()
          : Stream.of(text.split(",")).map(String::strip).map(elementParser).toList();
    }
  }

  /** A validator for a numeric option, with a description of the range for error messages. */
  private record AllowedRange<T>(String description, Predicate<T> contains)
      implements Predicate<T> {
    @Override
    public boolean test(T value) {
      return contains.test(value);
    }
  }

  private static <T extends Number> AllowedRange<T> between(int min, int max) {
    return new AllowedRange<>(
        min + " to " + max, value -> value.doubleValue() >= min && value.doubleValue() <= max);
  }

  private static boolean isAllowedRate(double hz) {
    return hz >= 1.0 / MAX_SECONDS && hz <= MAX_RATE;
  }

  /**
   * Creates an option that accepts every value that its parser returns, and adds it to {@link
   * #ALL}.
   */
  private static <T> TestOption<T> declare(
      String name,
      String placeholder,
      Function<String, T> parser,
      @Nullable T defaultValue,
      String description) {
    return declare(name, placeholder, parser, defaultValue, unused -> true, description);
  }

  /** Creates an option and adds it to {@link #ALL}. */
  private static <T> TestOption<T> declare(
      String name,
      String placeholder,
      Function<String, T> parser,
      @Nullable T defaultValue,
      Predicate<T> validator,
      String description) {
    TestOption<T> option =
        new TestOption<>(name, placeholder, parser, defaultValue, validator, description);
    DECLARED.add(option);
    return option;
  }

  /**
   * Returns whether the official limits and Maelstrom's rules still apply to a test that sets this
   * option. They leave it open how long the start takes, and which names the clients have.
   */
  public boolean keepsTestOfficial() {
    return equals(STARTUP) || equals(NEW_CLIENTS);
  }

  /** Returns the options that this project adds to those of {@code maelstrom test}. */
  static List<TestOption<?>> nonMaelstromOptions() {
    return List.of(
        VICTIMS,
        HEAL,
        RECOVERY,
        NO_WRAP_AROUND,
        NEW_CLIENTS,
        SIMPLE_OUTAGES,
        JITTER,
        STALLS,
        STARTUP,
        BURST,
        PADDING,
        ASSIGN_EVERY,
        FAULTS,
        OPERATIONS);
  }

  /**
   * Returns the option with this name, which is given without leading dashes.
   *
   * @throws IllegalArgumentException if there is no such option
   */
  public static TestOption<?> named(String name) {
    return ALL.stream()
        .filter(option -> option.name.equals(name))
        .findFirst()
        .orElseThrow(() -> new InvalidSettingException("--" + name + ": no such option"));
  }

  /** Returns whether this option takes no value. */
  public boolean isFlag() {
    return placeholder.isEmpty();
  }

  /** Returns whether this option takes several values, which are separated by commas. */
  public boolean isList() {
    return parser instanceof ListOf;
  }

  /**
   * Parses a value of this option, without checking its range.
   *
   * @throws IllegalArgumentException if the text is malformed; the message names this option
   */
  T parse(String text) {
    try {
      return parser.apply(text.strip());
    } catch (NumberFormatException e) {
      throw invalidValue(parser.equals(INTEGER) ? "not a 32-bit integer" : "not a number", text);
    } catch (IllegalArgumentException e) {
      throw invalidValue(String.valueOf(e.getMessage()), text);
    }
  }

  /**
   * Formats an option's value as the text that {@link #parse} accepts. A whole number has no
   * decimal point, and a flag that is switched on becomes the empty string.
   */
  static String format(Object value) {
    if (value instanceof List<?> list) {
      return list.isEmpty()
          ? EMPTY_LIST
          : list.stream().map(TestOption::format).collect(Collectors.joining(","));
    } else if (value instanceof Double number && number == (double) number.longValue()) {
      return Long.toString(number.longValue());
    }
    return value.equals(true) ? "" : value.toString();
  }

  /**
   * Creates the exception for an invalid value of this option. The message includes the allowed
   * range, if the option has a range.
   */
  IllegalArgumentException invalidValue(String problem, String value) {
    String allowed =
        validator instanceof AllowedRange<T> range ? " (allowed: " + range.description + ")" : "";
    return new InvalidOptionException(name, value, problem + ": " + value + allowed);
  }
}
