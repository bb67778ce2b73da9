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
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks backward compatibility: programs and scripts written against a release must keep working.
 *
 * <p>A release's {@code surface.txt} records its public API in sections, separated by blank lines.
 * Each section is a command with its options, or a type with its members. Signatures use qualified
 * names, so a type that appears in a signature cannot move to another package. {@link Surface}
 * prints these sections.
 */
class SurfaceTest {
  /** Returns the sections of all releases. A section that several releases share counts once. */
  static List<Arguments> sections() throws IOException {
    List<Arguments> sections = new ArrayList<>();
    Set<List<String>> seen = new HashSet<>();
    for (Path surface : Released.samples("*/surface.txt")) {
      String release = surface.getParent().getFileName().toString();
      String text = Files.readString(surface);
      for (String section : text.split("\n\n", -1)) {
        List<String> lines = section.lines().map(String::strip).toList();
        if (seen.add(lines)) {
          sections.add(arguments(release, lines.get(0), lines.subList(1, lines.size())));
        }
      }
    }
    return sections;
  }

  @ParameterizedTest(name = "{0} {1}")
  @MethodSource("sections")
  void releasedOptionsAndMembersStillExist(String release, String name, List<String> released)
      throws ClassNotFoundException {
    if (!Surface.isType(name)) {
      assertThat(Surface.options(name)).as("%s of %s", name, release).containsAll(released);
      return;
    }
    Class<?> type = Class.forName(name);
    assertThat(type).isPublic();
    List<String> current = Surface.members(type);
    assertThat(withoutAbstract(current))
        .as("%s of %s", name, release)
        .containsAll(withoutAbstract(released));
    // Users never implement a @ConfigMapping, so it may gain an abstract method for a new property.
    if (!type.isAnnotationPresent(ConfigMapping.class)) {
      assertThat(current)
          .as("a new abstract method of %s breaks the subclasses written for %s", name, release)
          .filteredOn(member -> member.startsWith(Surface.ABSTRACT))
          .isSubsetOf(released);
    }
  }

  private static List<String> withoutAbstract(List<String> members) {
    return members.stream().map(member -> member.replace(Surface.ABSTRACT, "")).toList();
  }

  /** Returns each released option value. A line of the file is an option followed by its values. */
  static Stream<Arguments> optionValues() throws IOException {
    return Files.readAllLines(Released.DIRECTORY.resolve("18dad6b/option-values.txt")).stream()
        .map(line -> List.of(line.split(" ")))
        .flatMap(tokens -> tokens.stream().skip(1).map(value -> arguments(tokens.get(0), value)));
  }

  @ParameterizedTest(name = "--{0} {1}")
  @MethodSource("optionValues")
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
}
