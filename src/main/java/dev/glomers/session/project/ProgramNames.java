package dev.glomers.session.project;

import dev.glomers.session.course.Lesson;
import dev.glomers.spec.UserProgram;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Matches programs to parts by the words in their paths, such as {@code challenge-3b-broadcast},
 * {@code kafka/multi-node} or {@code txn_c.go}.
 */
public final class ProgramNames {
  /** The words that name each challenge. */
  private static final Map<String, Pattern> CHALLENGE_WORDS =
      Map.of(
          "1", Pattern.compile("echo"),
          "2", Pattern.compile("unique.*|ids"),
          "3", Pattern.compile("broadcast"),
          "4", Pattern.compile("g?counter"),
          "5", Pattern.compile("kafka|logs?"),
          "6", Pattern.compile("txn?s?|transactions?"));

  /** Splits a path into words and numbers, also where lowercase changes to uppercase. */
  private static final Pattern WORD = Pattern.compile("[1-9]\\d*|[A-Z]?[a-z]+|[A-Z]+");

  /** Matches the letters of one part or of several, as in {@code 6bc}. */
  private static final Pattern PART_LETTERS = Pattern.compile("a?b?c?d?e?");

  /** A part's letter outweighs all words of a title. */
  private static final int SCORE_OF_LETTER = 100;

  private ProgramNames() {}

  /** Returns whether a program's path names a challenge: by a word, or by a part such as 3b. */
  public static boolean namesChallenge(UserProgram program, String challenge) {
    List<String> words = wordsOf(program);
    Pattern challengeWords = Objects.requireNonNull(CHALLENGE_WORDS.get(challenge));
    int number = words.indexOf(challenge);
    return words.stream().anyMatch(challengeWords.asMatchPredicate())
        || (number >= 0
            && number + 1 < words.size()
            && PART_LETTERS.matcher(words.get(number + 1)).matches());
  }

  /**
   * Chooses a program for each part of one challenge. A part that no path names keeps the program
   * of the part before it, since a learner begins each part with the previous solution.
   *
   * @param lessons the parts of the challenge, in order
   * @param programs the programs that answer the challenge; at least one
   * @return the programs by the number of their part, or a single program by that of the challenge
   */
  public static Map<String, UserProgram> assign(List<Lesson> lessons, List<UserProgram> programs) {
    // The program with the plainest name is the best guess where no name says more.
    Comparator<UserProgram> plainestFirst =
        Comparator.comparing((UserProgram program) -> !program.isSource())
            .thenComparing(program -> bestScore(program, lessons))
            .thenComparing(program -> wordsOf(program).size());
    List<UserProgram> sorted = programs.stream().sorted(plainestFirst).toList();
    Map<String, UserProgram> assigned = new LinkedHashMap<>();
    UserProgram best = sorted.get(0);
    for (Lesson lesson : lessons) {
      int bestScore = 0;
      for (UserProgram program : sorted) {
        int score = score(program, lesson, lessons);
        // A program belongs to the parts that its name fits best.
        if (score > bestScore && score == bestScore(program, lessons)) {
          best = program;
          bestScore = score;
        }
      }
      assigned.put(lesson.number(), best);
    }
    return Set.copyOf(assigned.values()).size() == 1
        ? Map.of(lessons.get(0).challenge(), best)
        : assigned;
  }

  private static int bestScore(UserProgram program, List<Lesson> lessons) {
    return lessons.stream().mapToInt(lesson -> score(program, lesson, lessons)).max().orElse(0);
  }

  /** Looks for the part's letter, or else for the title's words that tell the parts apart. */
  private static int score(UserProgram program, Lesson lesson, List<Lesson> lessons) {
    List<String> words = wordsOf(program);
    String letter = lesson.number().substring(1);
    if (!letter.isEmpty()
        && words.stream()
            .anyMatch(word -> PART_LETTERS.matcher(word).matches() && word.contains(letter))) {
      return SCORE_OF_LETTER;
    }
    return (int)
        wordsOf(lesson.title()).stream()
            .filter(
                word -> !lessons.stream().allMatch(each -> wordsOf(each.title()).contains(word)))
            .filter(words::contains)
            .count();
  }

  private static List<String> wordsOf(UserProgram program) {
    return wordsOf(program.path() + " " + Objects.requireNonNullElse(program.binary(), ""));
  }

  private static List<String> wordsOf(String text) {
    return WORD.matcher(text).results().map(word -> word.group().toLowerCase(Locale.ROOT)).toList();
  }
}
