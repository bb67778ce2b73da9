package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.glomers.Released;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.NodeFactory;
import dev.glomers.simulation.Simulation;
import io.smallrye.config.ConfigMapping;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/**
 * Guards what the latest release has promised: its Java API, its options and their values.
 *
 * <p>The file {@code api.txt} has a section for each type, with the members as {@code javap} prints
 * them, but without packages and access modifiers. The page {@code api.md} lists the same names.
 */
class ApiTest {
  private static final Path LATEST_RELEASE = Released.DIRECTORY.resolve("188f64c");
  private static final Path PAGE = Path.of("src/docs/reference/api.md");
  private static final String ABSTRACT = "abstract ";

  /** A row of the page: the simple name of a type, the path of its source, and its members. */
  private static final Pattern ROW =
      Pattern.compile("\\| \\[`(.*?)`]\\(.*?/java/(.*)/\\w+\\.java\\) \\|(.*)\\|");

  static Stream<Arguments> releasedTypes() throws IOException {
    return releasedApi().entrySet().stream().map(type -> arguments(type.getKey(), type.getValue()));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("releasedTypes")
  void releasedMembersStillExist(String name, List<String> released) throws Exception {
    Class<?> type = Class.forName(name);
    List<String> current = members(name);

    assertThat(type).isPublic();
    assertThat(withoutAbstract(current)).containsAll(withoutAbstract(released));
    // Users never implement a @ConfigMapping, so it may gain an abstract method for a new property.
    if (!type.isAnnotationPresent(ConfigMapping.class)) {
      assertThat(current)
          .as("a new abstract method breaks the users' implementations")
          .filteredOn(member -> member.startsWith(ABSTRACT))
          .isSubsetOf(released);
    }
  }

  @Test
  void pageListsExactlyTheGuardedApi() throws IOException {
    Map<String, Set<String>> listed = new TreeMap<>();
    Matcher row = ROW.matcher(Files.readString(PAGE));
    while (row.find()) {
      String type = row.group(2).replace('/', '.') + "." + row.group(1).replace('.', '$');
      listed.put(type, findAll("`([a-z]\\w*)`", List.of(row.group(3))));
    }

    Map<String, Set<String>> guarded = new TreeMap<>();
    // Only the methods are compared, because the page sums up constructors and constants.
    releasedApi().forEach((type, members) -> guarded.put(type, findAll(" (\\w+)\\(", members)));
    assertThat(listed).isEqualTo(guarded);
  }

  @Test
  void releasedOptionsStillExist() throws IOException {
    CommandLine root = new CommandLine(Glomers.class).addMixin("config", new ConfigOptions());
    for (List<String> words : wordsOfLines("options.txt")) {
      CommandLine command = root.getSubcommands().get(words.get(0));
      assertThat(command.getCommandSpec().optionsMap().keySet())
          .as(words.get(0))
          .containsAll(words.subList(1, words.size()));
    }
  }

  /** A line of the file has an option, followed by its values. */
  static Stream<Arguments> releasedOptionValues() throws IOException {
    return wordsOfLines("option-values.txt").stream()
        .flatMap(words -> words.stream().skip(1).map(value -> arguments(words.get(0), value)));
  }

  @ParameterizedTest(name = "--{0} {1}")
  @MethodSource("releasedOptionValues")
  void releasedOptionValueIsStillAccepted(String option, String value) {
    String workload = option.equals("consistency-models") ? "txn-list-append" : "broadcast";
    OfficialTest.Builder test =
        option.equals("workload")
            ? OfficialTest.of(value).concurrency("2n")
            : OfficialTest.of(workload).read(TestOption.named(option), value);
    NodeFactory idleNodes = collaborators -> (cluster, handlers) -> {};
    // Some values are looked up only when a run starts.
    assertThatCode(() -> Simulation.of(test.build(), idleNodes).until(0).run(1))
        .doesNotThrowAnyException();
  }

  /** Returns the members of each released type, by the type's binary name. */
  private static Map<String, List<String>> releasedApi() throws IOException {
    Map<String, List<String>> api = new TreeMap<>();
    for (String section : Files.readString(LATEST_RELEASE.resolve("api.txt")).split("\n\n", -1)) {
      List<String> lines = section.lines().map(String::strip).toList();
      api.put(lines.get(0), lines.subList(1, lines.size()));
    }
    return api;
  }

  /** Returns a type's public and protected members, in the format of {@code api.txt}. */
  private static List<String> members(String type) {
    StringWriter listing = new StringWriter();
    PrintWriter out = new PrintWriter(listing);
    ToolProvider.findFirst("javap")
        .orElseThrow()
        .run(out, out, "-protected", "-cp", "target/classes", type);
    return listing
        .toString()
        .lines()
        .filter(line -> line.startsWith("  "))
        .map(
            line ->
                line.replaceAll(
                    "\\b(public|protected|default|final) |\\b[a-z0-9]+\\.(?!\\.)|;", ""))
        .map(String::strip)
        .toList();
  }

  private static List<String> withoutAbstract(List<String> members) {
    return members.stream().map(member -> member.replace(ABSTRACT, "")).toList();
  }

  private static Set<String> findAll(String regex, Collection<String> texts) {
    Set<String> found = new TreeSet<>();
    for (String text : texts) {
      Pattern.compile(regex).matcher(text).results().forEach(match -> found.add(match.group(1)));
    }
    return found;
  }

  private static List<List<String>> wordsOfLines(String file) throws IOException {
    return Files.readAllLines(LATEST_RELEASE.resolve(file)).stream()
        .map(line -> List.of(line.split(" ")))
        .toList();
  }
}
