package dev.glomers.session.course;

import dev.glomers.part.Figures;
import dev.glomers.part.Figures.Figure;
import dev.glomers.part.Part;
import dev.glomers.support.text.TextResources;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The lessons of the 14 parts of Gossip Glomers, as the pages of the course state them. */
public final class Course {
  private static final String OVERVIEW = "course.md";

  /** A test generates this table from the official run that {@code check} reports for each part. */
  private static final String TEXTBOOK_FIGURES = "/dev/glomers/course/textbook-figures.tsv";

  /** Matches the overview's link to a walkthrough, in the table of contents. */
  private static final Pattern WALKTHROUGH =
      Pattern.compile("(?m)^\\| \\[\\d\\. .*?]\\((course/[\\w-]+\\.md)\\)");

  /** Matches an item such as "- **3c: Fault-tolerant broadcast.** The task." */
  private static final Pattern TASK =
      Pattern.compile("(?m)^- \\*\\*(\\d[a-e]?): (.*?)\\.\\*\\* (.*(?:\n  .*)*)");

  /** Matches a step. The heading names the step's part if the challenge has several parts. */
  private static final Pattern STEP =
      Pattern.compile("(?ms)^## Step [^\n]*?(?:\\((\\d[a-e])\\))?$(.*?)(?=^## |\\z)");

  /** Matches a hint. The first group is present if the runtime does that work for a bean. */
  private static final Pattern HINT =
      Pattern.compile("(?s)<summary>Hint \\d+(, unless you write beans)?</summary>(.*?)</details>");

  private static final List<Lesson> LESSONS = readLessons();

  private Course() {}

  /** Returns the lessons in the order in which a learner takes them. */
  public static List<Lesson> lessons() {
    return LESSONS;
  }

  /** Returns the numbers of the challenges, in order. */
  public static List<String> challenges() {
    return LESSONS.stream().map(Lesson::challenge).distinct().toList();
  }

  /** Returns the lessons of the challenge with this number, in order. */
  public static List<Lesson> lessonsOf(String challenge) {
    return LESSONS.stream().filter(lesson -> lesson.challenge().equals(challenge)).toList();
  }

  /** Returns the number of a part, such as {@code 3d}, or the name of a part beyond the course. */
  public static String numberOf(Part part) {
    return lessonOf(part).map(Lesson::number).orElse(part.name());
  }

  /** Returns the number of a part's challenge. A part beyond the course is its own challenge. */
  public static String challengeOf(Part part) {
    return lessonOf(part).map(Lesson::challenge).orElse(part.name());
  }

  /** Returns the lesson of a part, or empty for a part beyond the course, such as lin-kv. */
  public static Optional<Lesson> lessonOf(Part part) {
    return LESSONS.stream()
        .filter(lesson -> part.name().startsWith(lesson.number() + "-"))
        .findFirst();
  }

  private static List<Lesson> readLessons() {
    String overview = readPage(OVERVIEW);
    String figures = TextResources.read(TEXTBOOK_FIGURES);
    List<Lesson> lessons = new ArrayList<>();
    for (MatchResult link : WALKTHROUGH.matcher(overview).results().toList()) {
      String page = readPage(link.group(1));
      for (MatchResult task : TASK.matcher(page).results().toList()) {
        String number = task.group(1);
        lessons.add(
            new Lesson(
                number,
                task.group(2),
                toPlainText(task.group(3)),
                hintsOf(number, page, /* isForBeans= */ false),
                hintsOf(number, page, /* isForBeans= */ true),
                "src/docs/" + link.group(1),
                textbookFiguresOf(number, figures)));
      }
    }
    return List.copyOf(lessons);
  }

  private static List<String> hintsOf(String number, String page, boolean isForBeans) {
    return STEP.matcher(page)
        .results()
        .filter(step -> step.group(1) == null || step.group(1).equals(number))
        .flatMap(step -> HINT.matcher(step.group(2)).results())
        .filter(hint -> !isForBeans || hint.group(1) == null)
        .map(hint -> toPlainText(hint.group(2)))
        .toList();
  }

  private static Figures textbookFiguresOf(String number, String table) {
    Matcher row =
        Pattern.compile("(?m)^" + number + "-\\S+" + "\t([\\d.]+)".repeat(3)).matcher(table);
    if (!row.find()) {
      return Figures.NONE;
    }
    return new Figures(
        Map.of(
            Figure.MSGS_PER_OP, Double.valueOf(row.group(1)),
            Figure.LATENCY_MEDIAN, Double.valueOf(row.group(2)),
            Figure.LATENCY_MAX, Double.valueOf(row.group(3))));
  }

  /** Joins the lines, and removes links and emphasis. Backticks stay, because they mark names. */
  private static String toPlainText(String markdown) {
    return markdown
        .strip()
        .replaceAll("\\s+", " ")
        .replaceAll("\\[([^]\\[]+)]\\([^)]+\\)", "$1")
        .replace("*", "");
  }

  private static String readPage(String path) {
    return TextResources.read("/dev/glomers/docs/" + path);
  }
}
