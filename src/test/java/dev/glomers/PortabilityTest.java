package dev.glomers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Finds, on any system, common mistakes that would otherwise show only on macOS. */
class PortabilityTest {
  /** Commands and options that macOS lacks, or whose output differs there, as that of wc does. */
  private static final Pattern NOT_PORTABLE =
      Pattern.compile(
          "\\b(readlink -[fem]|sed -[ir]|stat -c|date -d|grep -P|touch -d|install -D|wc -[lcw]"
              + "|setsid|nproc|sha256sum|mapfile|readarray|declare -A)\\b|\\btimeout \\d+s? [a-z\"$]");

  @Test
  void scriptsAndTestsUseOnlyPortableCommands() throws IOException {
    List<Path> files =
        files(
            ".ci",
            ".mvn",
            "src/build",
            "src/main/launcher",
            "src/test/java/dev/glomers/cli",
            "src/fixtures/java");
    assertThat(files).isNotEmpty();
    for (Path file : files) {
      assertThat(Files.readAllLines(file))
          .as("%s", file)
          .filteredOn(line -> !line.strip().startsWith("#"))
          .noneMatch(NOT_PORTABLE.asPredicate());
    }
  }

  /** The default file system of macOS ignores case. Nested classes have files of their own. */
  @Test
  void noTwoFileNamesDifferOnlyInCase() throws IOException {
    assertThat(files("config", "src", "target/classes", "target/test-classes"))
        .map(file -> file.toString().toLowerCase(Locale.ROOT))
        .doesNotHaveDuplicates();
  }

  private static List<Path> files(String... directories) throws IOException {
    List<Path> files = new ArrayList<>();
    for (String directory : directories) {
      try (Stream<Path> tree = Files.walk(Path.of(directory))) {
        // The Finder leaves binary .DS_Store files in the directories that it has shown.
        tree.filter(file -> Files.isRegularFile(file) && !file.endsWith(".DS_Store"))
            .forEach(files::add);
      }
    }
    return files;
  }
}
