package dev.glomers.session.course;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.part.Figures.Figure;
import dev.glomers.part.Parts;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the pages of the course still have the form that {@link Course} reads. */
class CourseTest {
  static List<Lesson> lessons() {
    return Course.lessons();
  }

  @Test
  void courseHasOneLessonForEachOfficialPart() {
    assertThat(Course.lessons())
        .extracting(lesson -> Parts.find().get(lesson.number()).name())
        .containsExactlyElementsOf(
            Parts.find().names().stream().filter(name -> name.matches("[1-6][a-e]?-.*")).toList());
  }

  @ParameterizedTest
  @MethodSource("lessons")
  void lessonHasATaskHintsAndFigures(Lesson lesson) {
    assertThat(lesson.task()).endsWith(".").doesNotContain("](", "*", "\n");
    assertThat(lesson.hints()).isNotEmpty().noneMatch(hint -> hint.contains("<"));
    assertThat(lesson.textbook().find(Figure.MSGS_PER_OP)).isPresent();
    assertThat(Path.of(lesson.page())).isRegularFile();
  }

  @Test
  void partHasOnlyTheHintsOfItsOwnStep() {
    assertThat(Course.lessonOf(Parts.find().get("3e")).orElseThrow().hints())
        .singleElement()
        .asString()
        .contains("fewer links than a tree");
  }

  /** A bean runs on one thread and never waits for a reply, so it has no lock to hold. */
  @Test
  void hintAboutALockInPart3bIsForAllNodesButBeans() {
    Lesson lesson = Course.lessonOf(Parts.find().get("3b")).orElseThrow();

    assertThat(lesson.hints()).last().asString().contains("Release the lock");
    assertThat(lesson.hintsForBeans()).isNotEmpty().noneMatch(hint -> hint.contains("lock"));
  }

  /** Only a bean's handlers never interrupt each other. */
  @Test
  void part6cAdvisesALockForAllNodesButBeans() {
    Lesson lesson = Course.lessonOf(Parts.find().get("6c")).orElseThrow();

    assertThat(lesson.hints()).noneMatch(hint -> hint.contains("without interruption"));
    assertThat(lesson.hints()).last().asString().contains("one lock");
    assertThat(lesson.hintsForBeans()).isNotEmpty().noneMatch(hint -> hint.contains("lock"));
  }

  /** If each node has its own key, a lock is the whole fix for an update that its threads lose. */
  @Test
  void part4RulesOutALockOnlyForAKeyThatTheNodesShare() {
    assertThat(Course.lessonOf(Parts.find().get("4")).orElseThrow().hints())
        .filteredOn(hint -> hint.contains("lock inside a node"))
        .singleElement()
        .asString()
        .startsWith("If two nodes write to the same key");
  }

  @Test
  void part6bRulesOutOnlyALockThatTheNodesShare() {
    assertThat(Course.lessonOf(Parts.find().get("6b")).orElseThrow().hints())
        .first()
        .asString()
        .contains("lock that the two nodes share");
  }

  /** The command prints a hint without the walkthrough's example, whose nodes it cannot name. */
  @ParameterizedTest
  @MethodSource("lessons")
  void hintNamesNoNodeOfAnExample(Lesson lesson) {
    assertThat(lesson.hints()).noneMatch(hint -> hint.matches(".*`n\\d+`.*"));
  }
}
