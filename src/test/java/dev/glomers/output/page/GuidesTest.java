package dev.glomers.output.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import com.fasterxml.jackson.databind.JsonNode;
import dev.glomers.Suite;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.session.course.Course;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks that everything which {@code guides.json} promises to a viewer comes true. */
class GuidesTest {
  private static final Path FILE = Path.of("src/workbench/resources/dev/glomers/page/guides.json");
  private static final Parts PARTS = Parts.find();

  /** The guide to one solution of one part. */
  record Guide(String part, String solution, String setting, JsonNode suggestion) {
    /** Runs the part's setting with more parameters, which it merges as guides.js does. */
    WatchedRun runWith(String parameters) {
      RunAddress address = RunAddress.of(part).add("solution", solution);
      for (String query : List.of(setting, parameters)) {
        RunAddress changes = RunAddress.parse(query);
        for (String name : changes.names()) {
          address.remove(name);
          changes.values(name).forEach(value -> address.add(name, value));
        }
      }
      return new WatchedRun(address, PARTS);
    }

    @Override
    public String toString() {
      return part + ", " + solution;
    }
  }

  static List<Guide> guides() throws IOException {
    List<Guide> guides = new ArrayList<>();
    for (JsonNode part : readFile().get("parts")) {
      for (var solution : part.get("solutions").properties()) {
        guides.add(
            new Guide(
                part.get("part").asText(),
                solution.getKey(),
                part.get("setting").asText(),
                solution.getValue().get("suggestion")));
      }
    }
    return guides;
  }

  @ParameterizedTest
  @MethodSource("guides")
  @Tag("long")
  void introductoryRunIsValid(Guide guide) {
    assertThat(guide.runWith("").anomalyKinds()).isEmpty();
  }

  /** Returns all guides in the long profile, and every fifth in the quick suite. */
  static Stream<Guide> sampledGuides() throws IOException {
    List<Guide> all = guides();
    int stride = Suite.choose(5, 1);
    return IntStream.range(0, all.size()).filter(i -> i % stride == 0).mapToObj(all::get);
  }

  @ParameterizedTest
  @MethodSource("sampledGuides")
  void suggestionComesTrue(Guide guide) {
    JsonNode suggestion = guide.suggestion();
    String promise = suggestion.get("action").asText() + " " + suggestion.get("outcome").asText();
    Consumer<WatchedRun> check = PromisedOutcomes.checkOf(promise);
    WatchedRun run = guide.runWith(suggestion.get("parameters").asText());
    assertThatCode(() -> check.accept(run))
        .as(
            "'%s' If you have changed the tuning, add the former value to the setting of %s in %s",
            promise, guide.part(), FILE)
        .doesNotThrowAnyException();
  }

  @Test
  void everyGuideDescribesTheSolutionsThatItsPartHas() throws IOException {
    JsonNode file = readFile();
    // Only the parts of the course need a guide. The page lists any other part by its name.
    assertThat(file.get("parts").findValuesAsText("part"))
        .doesNotHaveDuplicates()
        .isSubsetOf(PARTS.names())
        .containsAll(
            Course.lessons().stream().map(lesson -> PARTS.get(lesson.number()).name()).toList());
    for (JsonNode guide : file.get("parts")) {
      Part part = PARTS.get(guide.get("part").asText());
      assertThat(guide.at("/solutions/tuned/summary").asText()).as(part.name()).isNotEmpty();
      assertThat(guide.at("/solutions/textbook/challenge").asText())
          .isEqualTo(part.textbookChallenge().orElse(""));
      part.textbookChallenge()
          .ifPresent(name -> assertThat(file.get("challenges").has(name)).as(name).isTrue());
    }
  }

  private static JsonNode readFile() throws IOException {
    return WatchedRun.parse(Files.readString(FILE));
  }
}
