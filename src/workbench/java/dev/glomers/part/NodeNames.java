package dev.glomers.part;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The rules for the names that a user gives to the nodes of a test. */
public final class NodeNames {
  /** The characters of host names. They need no quoting in JSON, file names, URLs or commands. */
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]*");

  private NodeNames() {}

  /** Returns the IDs of nodes that the user has not named: {@code n0}, {@code n1} and so on. */
  public static List<String> defaults(int nodeCount) {
    return IntStream.range(0, nodeCount).mapToObj(index -> "n" + index).toList();
  }

  /** Returns whether an ID has the form of a service's ID, such as {@code lin-kv}. */
  public static boolean isService(String id) {
    return id.endsWith("-kv") || id.endsWith("-tso");
  }

  /**
   * Parses names that are separated by commas.
   *
   * @throws IllegalArgumentException if a name is not allowed; the message says why
   */
  public static List<String> parse(String text) {
    List<String> names = Stream.of(text.split(",", -1)).map(String::strip).toList();
    Set<String> seen = new HashSet<>();
    for (String name : names) {
      require(!name.isEmpty(), "a name is empty");
      require(
          NAME.matcher(name).matches(),
          "'" + name + "' must consist of ASCII letters and digits, with . _ or - between them");
      require(!name.startsWith("c"), name + " begins with c, which is reserved for clients");
      require(!isService(name), name + " ends in -kv or -tso, which is reserved for services");
      require(seen.add(name), name + " occurs twice");
    }
    return names;
  }

  private static void require(boolean condition, String problem) {
    if (!condition) {
      throw new IllegalArgumentException(problem);
    }
  }
}
