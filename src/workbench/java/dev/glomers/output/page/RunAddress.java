package dev.glomers.output.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.guest.UserEnvironment;
import dev.glomers.part.Solution;
import dev.glomers.part.TestOption;
import dev.glomers.spec.FormerDefaults;
import dev.glomers.spec.TestSpec;
import dev.glomers.support.error.InvalidSettingException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The parameters that identify a simulated run, in the form of a URL query string, such as {@code
 * part=3c-broadcast&v=6&seed=7&rate=10}. The address follows the {@code #} in a link to the
 * visualizer, and is one of the written forms of a {@link TestSpec}. A parameter may occur more
 * than once. The parameters are:
 *
 * <ul>
 *   <li>{@code part} and {@code seed};
 *   <li>{@code solution}, which is short for the property {@code glomers.solution};
 *   <li>{@code module}, the beginning of the hash of the user's WebAssembly module, if the nodes
 *       run one, and {@code variation}, which selects their timing. An address never names a file,
 *       so a link cannot make the server run a program;
 *   <li>{@code bean}, if the address stands for a saved failure of the user's bean: that bean's
 *       name;
 *   <li>{@code pass-env}, the names of the environment variables that the module gets;
 *   <li>{@code v}, the version of the address format;
 *   <li>any test option, such as {@code rate}, and any property, such as {@code
 *       glomers.durability};
 *   <li>{@code do}, once for each fault or request that the user injected, such as {@code 4 kill
 *       n1};
 *   <li>{@code at} and {@code follow}, the moment and the operation that the visualizer shows
 *       first;
 *   <li>{@code from}, in requests by the visualizer: the time in nanoseconds before which it
 *       already has the events.
 * </ul>
 */
public final class RunAddress {
  /** The number of hexadecimal digits of a module's hash that an address holds. */
  private static final int HASH_DIGITS = 12;

  private static final String PART = "part";
  private static final String VERSION = "v";
  private static final String SEED = "seed";
  private static final String SOLUTION = "solution";
  private static final String MODULE = "module";
  private static final String BEAN = "bean";
  private static final String VARIATION = "variation";
  private static final String INTERVENTION = "do";
  private static final String START_TIME = "at";
  private static final String FIRST_EVENT = "from";

  /** The parameters that are neither test options nor properties. */
  private static final List<String> RESERVED =
      List.of(
          PART,
          VERSION,
          SEED,
          SOLUTION,
          MODULE,
          BEAN,
          VARIATION,
          INTERVENTION,
          START_TIME,
          "follow",
          FIRST_EVENT);

  private final List<Map.Entry<String, String>> parameters = new ArrayList<>();

  /** Creates the address of a part's official test, in the current format version. */
  public static RunAddress of(String partName) {
    return new RunAddress()
        .add(PART, partName)
        .add(VERSION, Integer.toString(FormerDefaults.CURRENT_FORMAT));
  }

  /** Creates the address of a test. An address cannot name the test's program. */
  public static RunAddress of(TestSpec spec) {
    return of(spec.part()).apply(spec);
  }

  /**
   * Parses a query string. Segments that are not of the form {@code name=value} are ignored.
   *
   * @throws IllegalArgumentException if a value contains a malformed percent escape
   */
  public static RunAddress parse(String query) {
    RunAddress address = new RunAddress();
    for (String segment : query.split("&", -1)) {
      int separator = segment.indexOf('=');
      if (separator > 0) {
        String value = URLDecoder.decode(segment.substring(separator + 1), UTF_8);
        address.add(segment.substring(0, separator), value);
      }
    }
    return address;
  }

  /**
   * Writes a test's seed, options, properties and interventions into this address, and returns this
   * address. Interventions and the elements of a list are added to those that the address has.
   */
  public RunAddress apply(TestSpec changes) {
    changes.seed().ifPresent(seed -> set(SEED, Long.toString(seed)));
    changes.options().forEach(this::applyOption);
    changes.properties().forEach(this::setProperty);
    if (changes.properties().containsKey(Solution.PROPERTY)) {
      remove(BEAN);
    }
    changes.interventions().forEach(action -> add(INTERVENTION, action));
    return this;
  }

  private void applyOption(TestOption<?> option, String text) {
    if (option.isList()) {
      add(option.name(), text);
    } else {
      set(option.name(), option.isFlag() && text.isEmpty() ? "true" : text);
    }
  }

  /**
   * Returns the test that this address describes, without the module.
   *
   * @param isDeclaredProperty recognizes the properties whose names do not begin with {@code
   *     glomers.}. It must reject the properties of Quarkus, which an address may not set.
   * @throws IllegalArgumentException if a parameter is unknown or malformed; the message names it
   */
  public TestSpec toSpec(Predicate<String> isDeclaredProperty) {
    TestSpec.Builder spec =
        TestSpec.of(part()).seed(getLong(SEED, 1)).interventions(values(INTERVENTION));
    for (String name : names()) {
      if (RESERVED.contains(name)) {
        continue;
      }
      boolean isOption = TestOption.ALL.stream().anyMatch(option -> option.name().equals(name));
      boolean isOurs = name.startsWith("glomers.") || name.equals(UserEnvironment.PASSED_PROPERTY);
      if (!isOption && (isOurs || isDeclaredProperty.test(name))) {
        spec.properties(Map.of(name, get(name)));
      } else {
        spec.option(TestOption.named(name), get(name));
      }
    }
    if (!get(SOLUTION).isEmpty()) {
      spec.properties(Map.of(Solution.PROPERTY, get(SOLUTION)));
    }
    return spec.build();
  }

  /** Returns the name or number of the part, or "" if the address has none. */
  public String part() {
    return get(PART);
  }

  /** Returns the version of the address format. An address without {@code v} has version 1. */
  long version() {
    return getLong(VERSION, 1);
  }

  /** Returns the name of the user's bean whose saved failure this address describes, or "". */
  String bean() {
    return get(BEAN);
  }

  /** Returns whether the nodes run the user's module. */
  public boolean needsModule() {
    return !get(MODULE).isEmpty();
  }

  /** Returns false if this address was made for a module with another hash. */
  public boolean acceptsModule(String sha256) {
    return sha256.startsWith(get(MODULE));
  }

  public void setModule(String sha256) {
    set(MODULE, sha256.substring(0, HASH_DIGITS));
  }

  /** Returns the timing of a module's nodes. */
  int variation() {
    return (int) getLong(VARIATION, 0);
  }

  public void setVariation(int variation) {
    remove(VARIATION);
    if (variation != 0) {
      add(VARIATION, Integer.toString(variation));
    }
  }

  /** Sets the moment that the visualizer shows first: a time in seconds, or {@code failure}. */
  public RunAddress setStartTime(String moment) {
    return set(START_TIME, moment);
  }

  /** Returns the time of the first event that the visualizer asks for. */
  long fromNanos() {
    return getLong(FIRST_EVENT, 0);
  }

  /** Sets the value of a property, under the short name {@code solution} where that applies. */
  public RunAddress setProperty(String name, String value) {
    String parameter = name.equals(Solution.PROPERTY) ? SOLUTION : name;
    return remove(name).set(parameter, value);
  }

  /** Selects the tuned solution unless a solution is selected, and returns this address. */
  public RunAddress withTunedAsDefault() {
    boolean hasSolution = !get(SOLUTION).isEmpty() || !get(Solution.PROPERTY).isEmpty();
    return hasSolution ? this : setProperty(Solution.PROPERTY, Solution.TUNED.name());
  }

  /** Appends a parameter, keeping any earlier values of the same name, and returns this address. */
  RunAddress add(String name, String value) {
    parameters.add(Map.entry(name, value));
    return this;
  }

  /** Removes all values of a parameter, and returns this address. */
  RunAddress remove(String name) {
    parameters.removeIf(parameter -> parameter.getKey().equals(name));
    return this;
  }

  private RunAddress set(String name, String value) {
    return remove(name).add(name, value);
  }

  /** Returns the distinct parameter names, in the order of their first occurrence. */
  List<String> names() {
    return parameters.stream().map(Map.Entry::getKey).distinct().toList();
  }

  List<String> values(String name) {
    return parameters.stream()
        .filter(parameter -> parameter.getKey().equals(name))
        .map(Map.Entry::getValue)
        .toList();
  }

  /** Returns the values of a parameter joined by commas, or "" if the parameter is absent. */
  String get(String name) {
    return String.join(",", values(name));
  }

  private long getLong(String name, long defaultValue) {
    try {
      return values(name).isEmpty() ? defaultValue : Long.parseLong(get(name));
    } catch (NumberFormatException e) {
      throw new InvalidSettingException("--" + name + ": not a number: " + get(name), e);
    }
  }

  /** Returns the query string, with URL-encoded values and with spaces written as {@code %20}. */
  @Override
  public String toString() {
    return parameters.stream()
        .map(parameter -> parameter.getKey() + "=" + URLEncoder.encode(parameter.getValue(), UTF_8))
        .collect(Collectors.joining("&"))
        .replace("+", "%20");
  }
}
