package dev.glomers.output.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.glomers.part.Solution;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The parameters that identify a simulated run, in the form of a URL query string, such as {@code
 * part=3c-broadcast&v=2&seed=7&rate=10}. The address follows the {@code #} in a link to the
 * visualizer. A parameter may occur more than once. The parameters are:
 *
 * <ul>
 *   <li>{@code part} and {@code seed};
 *   <li>{@code solution}, which is short for the property {@code glomers.solution};
 *   <li>{@code module}, the beginning of the hash of the user's WebAssembly module, if the nodes
 *       run one, and {@code variation}, which selects their timing. An address never names a file,
 *       so a link cannot make the server run a program;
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
  /** The format version of newly created addresses. An address without {@code v} has version 1. */
  private static final String FORMAT_VERSION = "2";

  static final String SOLUTION = "solution";
  public static final String MODULE = "module";
  public static final String VARIATION = "variation";

  private final List<Map.Entry<String, String>> parameters = new ArrayList<>();

  /** Creates the address of a part's official test, in the current format version. */
  public static RunAddress of(String partName) {
    return new RunAddress().add("part", partName).add("v", FORMAT_VERSION);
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

  /** Appends a parameter, keeping any earlier values of the same name, and returns this address. */
  public RunAddress add(String name, String value) {
    parameters.add(Map.entry(name, value));
    return this;
  }

  /** Removes all values of a parameter, and returns this address. */
  public RunAddress remove(String name) {
    parameters.removeIf(parameter -> parameter.getKey().equals(name));
    return this;
  }

  /** Sets the value of a property, under the short name {@code solution} where that applies. */
  public RunAddress setProperty(String name, String value) {
    String parameter = name.equals(Solution.PROPERTY) ? SOLUTION : name;
    return remove(name).remove(parameter).add(parameter, value);
  }

  /** Selects the tuned solution unless a solution is selected, and returns this address. */
  public RunAddress withTunedAsDefault() {
    boolean hasSolution = !get(SOLUTION).isEmpty() || !get(Solution.PROPERTY).isEmpty();
    return hasSolution ? this : setProperty(Solution.PROPERTY, Solution.TUNED.name());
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
  public String get(String name) {
    return String.join(",", values(name));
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
