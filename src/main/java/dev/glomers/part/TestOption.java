package dev.glomers.part;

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
 * An option of a test. Once it is declared here, parts' files (as {@code glomers.part.<name>}), the
 * command line, saved failures and the address of a watched run have it, as a name and a text.
 *
 * @param label its value in a usage message; empty if it needs none
 * @param form reads a value; throws an {@link IllegalArgumentException} if the text is none
 * @param standard the value of a test that does not set the option; null for none
 * @param fits whether a test can have a value
 */
public record TestOption<T>(
    String name,
    String label,
    Function<String, T> form,
    @Nullable T standard,
    Predicate<T> fits,
    String description) {
  /** The highest rate of events, in Hz. Above it a run would never finish a simulated second. */
  private static final int MAX_RATE = 1_000_000;

  /** The longest time between two events, a day. It keeps times in nanoseconds from overflowing. */
  private static final int MAX_SECONDS = 86_400;

  /** The highest key count. Further keys would be drawn too rarely to make a difference. */
  private static final int MAX_KEYS = 60;

  private static final AllowedRange<Integer> POSITIVE = between(1, Integer.MAX_VALUE);
  private static final AllowedRange<Double> RATES =
      new AllowedRange<>("0, or 1/" + MAX_SECONDS + " to " + MAX_RATE, hz -> hz == 0 || isRate(hz));
  private static final AllowedRange<Double> INTERVALS =
      new AllowedRange<>("1/" + MAX_RATE + " to " + MAX_SECONDS, seconds -> isRate(1 / seconds));

  private static final String NONE = "none";
  private static final Function<String, Integer> WHOLE = Integer::valueOf;
  private static final Function<String, Double> NUMBER = Double::valueOf;
  private static final Function<String, String> WORD = text -> text;
  private static final Function<String, List<String>> WORDS = new ListOf<>(WORD);
  private static final List<TestOption<?>> DECLARED = new ArrayList<>();

  /** All options, in the order in which they are written. */
  public static final List<TestOption<?>> ALL = Collections.unmodifiableList(DECLARED);

  // Maelstrom's options, with its defaults
  public static final TestOption<Integer> NODE_COUNT =
      about("How many nodes.").option("node-count", "<n>", WHOLE, 5, POSITIVE);
  public static final TestOption<String> CONCURRENCY =
      about("How many clients; 2n means two for each node.")
          .option("concurrency", "<n>", WORD, "1n");
  public static final TestOption<Integer> TIME_LIMIT =
      about("Seconds until the faults end.").option("time-limit", "<s>", WHOLE, 60, POSITIVE);
  public static final TestOption<Double> RATE =
      about("Operations a second.").option("rate", "<hz>", NUMBER, 5.0, RATES);
  public static final TestOption<Integer> LATENCY =
      about("Mean latency between servers.")
          .option("latency", "<ms>", WHOLE, 0, between(0, Integer.MAX_VALUE));
  public static final TestOption<String> LATENCY_DIST =
      about("constant, uniform or exponential.").option("latency-dist", "<kind>", WORD, "constant");
  public static final TestOption<String> TOPOLOGY =
      about("grid, line, total, tree, tree2, tree3 or tree4.")
          .option("topology", "<shape>", WORD, "grid");
  public static final TestOption<List<String>> NEMESIS =
      about(
              "Faults, joined by commas, instead of the part's own: ${COMPLETION-CANDIDATES}."
                  + " Maelstrom 0.2.4 has partition, its development version also kill and pause.")
          .option("nemesis", "<fault>", WORDS, List.of());
  public static final TestOption<Double> NEMESIS_INTERVAL =
      about("Mean seconds between two changes of a fault.")
          .option("nemesis-interval", "<s>", NUMBER, 10.0, INTERVALS);
  public static final TestOption<String> AVAILABILITY =
      about("The share of the operations that must succeed, or total.")
          .option("availability", "<share>", WORD, null);
  public static final TestOption<List<String>> CONSISTENCY_MODELS =
      about("What transactions must satisfy, such as read-committed.")
          .option("consistency-models", "<model>", WORDS, List.of());
  public static final TestOption<Integer> KEY_COUNT =
      about("For kafka and transactions: how many keys are in use at a time.")
          .option("key-count", "<n>", WHOLE, 10, between(1, MAX_KEYS));
  public static final TestOption<Integer> MAX_TXN_LENGTH =
      about("The most operations in a transaction.")
          .option("max-txn-length", "<n>", WHOLE, 4, POSITIVE);
  public static final TestOption<Integer> MAX_WRITES_PER_KEY =
      about("After how many writes a new key replaces a key.")
          .option("max-writes-per-key", "<n>", WHOLE, 16, POSITIVE);

  // Our own
  public static final TestOption<String> VICTIMS =
      about(
              "Which nodes may be killed in a run, repeatedly: one, a minority or all (default:"
                  + " all).")
          .option("victims", "<nodes>", new OneOf(List.of("one", "minority", "all")), "all");
  public static final TestOption<String> HEAL =
      about(
              "For which nodes the faults end (default: all): all nodes; core, a majority, while"
                  + " the others stay cut off, dead or paused; none, and then only what must never"
                  + " happen is an anomaly.")
          .option("heal", "<nodes>", new OneOf(List.of("all", "core", "none")), "all");
  public static final TestOption<Double> RECOVERY =
      about("Seconds from the end of all faults to the final operations (default: 10).")
          .option("recovery", "<s>", NUMBER, 10.0, between(0, MAX_SECONDS));
  public static final TestOption<Boolean> NO_WRAP_AROUND =
      about("Use a seq-kv without Maelstrom's bug with clients that lag far behind.")
          .option("no-wrap-around", "", text -> !text.equals("false"), null);
  public static final TestOption<List<String>> FAULTS =
      about(
              "Of the faults that the seed draws, only these, such as kill 0, the first kill; or"
                  + " none. simulate writes this when it shrinks a failure.")
          .option("faults", "<fault n>", WORDS, null);
  public static final TestOption<List<Integer>> OPERATIONS =
      about("Of the operations that the seed draws until the time limit, these, from 0; or none.")
          .option("operations", "<n>", new ListOf<>(WHOLE), null);

  public record OneOf(List<String> words) implements Function<String, String> {
    @Override
    public String apply(String text) {
      String word = text.toLowerCase(Locale.ROOT);
      if (!words.contains(word)) {
        throw new IllegalArgumentException("none of " + String.join(", ", words));
      }
      return word;
    }
  }

  /** Values joined by commas, or {@code none}. */
  public record ListOf<T>(Function<String, T> element) implements Function<String, List<T>> {
    @Override
    public List<T> apply(String text) {
      return text.equals(NONE)
          ? List.of()
          : Stream.of(text.split(",")).map(String::strip).map(element).toList();
    }
  }

  /** The numbers that an option accepts, with their description for error messages. */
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

  /** What an option is for; makes the options. */
  private record About(String description) {
    <T> TestOption<T> option(
        String name, String label, Function<String, T> form, @Nullable T standard) {
      return option(name, label, form, standard, any -> true);
    }

    <T> TestOption<T> option(
        String name,
        String label,
        Function<String, T> form,
        @Nullable T standard,
        Predicate<T> fits) {
      TestOption<T> option = new TestOption<>(name, label, form, standard, fits, description);
      DECLARED.add(option);
      return option;
    }
  }

  private static About about(String description) {
    return new About(description);
  }

  /** Whether things can happen so often a second. */
  private static boolean isRate(double hz) {
    return hz >= 1.0 / MAX_SECONDS && hz <= MAX_RATE;
  }

  /** The options that Maelstrom does not have. */
  static List<TestOption<?>> ours() {
    return ALL.subList(ALL.indexOf(VICTIMS), ALL.size());
  }

  public static TestOption<?> named(String name) {
    return ALL.stream()
        .filter(option -> option.name.equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("--" + name + ": no such option"));
  }

  T read(String text) {
    try {
      return form.apply(text.strip());
    } catch (NumberFormatException e) {
      throw wrong(form == WHOLE ? "not a 32-bit integer" : "not a number", text);
    } catch (IllegalArgumentException e) {
      throw wrong(String.valueOf(e.getMessage()), text);
    }
  }

  static String text(Object value) {
    if (value instanceof List<?> list) {
      return list.isEmpty()
          ? NONE
          : list.stream().map(TestOption::text).collect(Collectors.joining(","));
    } else if (value instanceof Double number && number == (double) number.longValue()) {
      return Long.toString(number.longValue());
    }
    return value.equals(true) ? "" : value.toString();
  }

  /** An error about a value of this option. It names the option's range, if there is one. */
  IllegalArgumentException wrong(String why, String value) {
    String allowed =
        fits instanceof AllowedRange<T> range ? " (allowed: " + range.description + ")" : "";
    return new IllegalArgumentException(
        "glomers.part." + name + ": " + why + ": " + value + allowed);
  }
}
