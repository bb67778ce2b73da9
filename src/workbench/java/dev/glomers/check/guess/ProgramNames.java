package dev.glomers.check.guess;

import dev.glomers.session.course.Course;
import dev.glomers.session.course.Lesson;
import dev.glomers.spec.UserProgram;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Matches programs to parts by the words in their paths, such as {@code challenge-3b-broadcast},
 * {@code kafka/multi-node} or {@code txn_c.go}.
 *
 * @param root the project's directory, whose own name says nothing about a program
 */
record ProgramNames(Path root) {
  /** The words that name each challenge. */
  private static final Map<String, Pattern> CHALLENGE_WORDS =
      Map.of(
          "1", Pattern.compile("echo"),
          "2", Pattern.compile("unique.*|ids"),
          "3", Pattern.compile("broadcast"),
          "4", Pattern.compile("g?counter"),
          "5", Pattern.compile("kafka|logs?"),
          "6", Pattern.compile("txn?s?|transactions?"));

  /** The words that name each of Maelstrom's workloads beyond the challenges. */
  private static final Map<String, Pattern> WORKLOAD_WORDS =
      Map.of(
          "pn-counter", Pattern.compile("\\bpn ?counter\\b"),
          "g-set", Pattern.compile("\\bg ?set\\b"),
          "txn-list-append", Pattern.compile("\\b(list ?append|datomic)\\b"),
          "lin-kv", Pattern.compile("\\blin ?kv\\b"));

  /** Matches a word for a template or a tool, with which people do not name a real node. */
  private static final String TEMPLATE_OR_TOOL =
      "(template|skeleton|boilerplate|scaffold|stub|tool|bench(mark)?|harness)s?";

  /** Matches a word that people join to others without a separator, as in {@code multinode}. */
  private static final String JOINED_WORD =
      "(?i:single|multi(?=node)|node|fault|tolerant|efficient|read|(un)?committed|grow|only|echo|broadcast|counter|kafka|log|txn|server|maelstrom)";

  /**
   * Splits a path into words and numbers, also where lowercase changes to uppercase. A run of
   * letters is split only if all its words are known, so {@code default} contains no {@code fault}.
   */
  private static final Pattern WORD =
      Pattern.compile(
          "%s(?=%1$s+(?![a-z]))|[1-9]\\d*|[A-Z]?[a-z]+|[A-Z]+(?![a-z])".formatted(JOINED_WORD));

  /** Matches the letters of one part or of several, as in {@code 6bc}. */
  private static final Pattern PART_LETTERS = Pattern.compile("a?b?c?d?e?");

  /** Matches a word of a name that says nothing about the program's purpose. */
  private static final Pattern NEUTRAL_WORD =
      Pattern.compile(
          "\\d+|[a-g]|bc|de|maelstrom|challenge|ch|part|task|main|index|go|java|kt|py|rb|m?[jt]s|app|application|server|node");

  /** A part's letter outweighs all words of a title. */
  private static final int SCORE_OF_LETTER = 100;

  /**
   * Returns whether a program's path names a challenge: by a word, by a part such as 3b, or by a
   * directory that has the challenge's number as its name, or after a word such as "task". A number
   * after a challenge's word only counts that challenge's variants, as in {@code
   * unique-ids/way-1a}.
   */
  boolean namesChallenge(UserProgram program, String challenge) {
    List<String> words = wordsOf(nameOf(program));
    Pattern challengeWords = Objects.requireNonNull(CHALLENGE_WORDS.get(challenge));
    int number = words.indexOf(challenge);
    boolean hasNumber =
        number >= 0
            && words.subList(0, number).stream().noneMatch(ProgramNames::isChallengeWord)
            && ((number + 1 < words.size() && PART_LETTERS.matcher(words.get(number + 1)).matches())
                || ("/" + nameOf(program) + "/")
                    .matches(
                        "(?i).*/(0*%s/|(task|challenge|ch|exercise|problem)[-_ ]?0*%1$s\\D).*"
                            .formatted(challenge)));
    // The word lin-kv also names a store, which a challenge's node may use.
    return workloadsIn(words).stream().allMatch("lin-kv"::equals)
        && (hasNumber || words.stream().anyMatch(challengeWords.asMatchPredicate()));
  }

  private static boolean isChallengeWord(String word) {
    return CHALLENGE_WORDS.values().stream().anyMatch(pattern -> pattern.matcher(word).matches());
  }

  /** Returns the workloads beyond the challenges that a path names, such as {@code pn-counter}. */
  List<String> otherWorkloadsOf(UserProgram program) {
    List<String> workloads = workloadsIn(wordsOf(nameOf(program)));
    return workloads.isEmpty() || namesAnyChallenge(program) ? List.of() : workloads;
  }

  private static List<String> workloadsIn(List<String> words) {
    return WORKLOAD_WORDS.entrySet().stream()
        .filter(entry -> entry.getValue().matcher(String.join(" ", words)).find())
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  boolean namesTemplateOrTool(UserProgram program) {
    return wordsOf(nameOf(program)).stream().anyMatch(word -> word.matches(TEMPLATE_OR_TOOL));
  }

  boolean namesAnyChallenge(UserProgram program) {
    return CHALLENGE_WORDS.keySet().stream().anyMatch(number -> namesChallenge(program, number));
  }

  boolean namesAnyWorkload(UserProgram program) {
    return namesAnyChallenge(program) || !otherWorkloadsOf(program).isEmpty();
  }

  /**
   * Returns whether a program's own name names a challenge or a workload, and nothing else. That
   * holds for {@code maelstrom-kafka} and {@code lin_kv.py}, but not for {@code purge-logs}.
   */
  boolean namesOnlyWorkload(UserProgram program) {
    if (!namesAnyWorkload(program)) {
      return false;
    }
    String name = String.join(" ", wordsOf(program.shortName()));
    for (Pattern workloadWords : WORKLOAD_WORDS.values()) {
      name = workloadWords.matcher(name).replaceAll("");
    }
    List<String> words = new ArrayList<>(wordsOf(name));
    Course.lessons().forEach(lesson -> words.removeAll(wordsOf(lesson.title())));
    words.removeIf(ProgramNames::isChallengeWord);
    return words.stream().allMatch(NEUTRAL_WORD.asMatchPredicate());
  }

  /**
   * Matches the programs of one challenge to its parts. A program belongs to the parts that its
   * name fits best. Programs whose names differ only by a counter take those parts in order.
   *
   * @param lessons the parts of the challenge, in order
   * @return the programs by the numbers of their parts. The other parts borrow a program.
   */
  Map<String, UserProgram> assign(List<Lesson> lessons, List<UserProgram> programs) {
    // A script beside a Go or Rust program is usually a tool, and a longer name a variant.
    Comparator<UserProgram> bestFirst =
        Comparator.comparingInt((UserProgram program) -> -bestScore(program, lessons))
            .thenComparing(program -> !program.isSource())
            .thenComparingInt(program -> wordsOf(nameOf(program)).size());
    Map<String, UserProgram> assigned = new TreeMap<>();
    for (UserProgram program : programs.stream().sorted(bestFirst).toList()) {
      List<UserProgram> series =
          programs.stream()
              .filter(other -> areInSeries(program, other))
              .sorted(Comparator.comparing(this::countersOf, Arrays::compare))
              .toList();
      List<String> parts = bestParts(program, lessons);
      for (int i = 0; i < parts.size() && (i < series.size() || namesPart(program, lessons)); i++) {
        assigned.putIfAbsent(parts.get(i), series.get(Math.min(i, series.size() - 1)));
      }
    }
    return assigned;
  }

  /** Returns whether the paths of two programs differ only by a counter. */
  boolean areInSeries(UserProgram first, UserProgram second) {
    return wordsWithoutCounters(first).equals(wordsWithoutCounters(second));
  }

  private List<String> wordsWithoutCounters(UserProgram program) {
    return wordsOf(nameOf(program)).stream()
        .filter(word -> counterOf(word) == 0 && !word.equals("part"))
        .toList();
  }

  private int[] countersOf(UserProgram program) {
    return wordsOf(nameOf(program)).stream()
        .mapToInt(ProgramNames::counterOf)
        .filter(n -> n > 0)
        .toArray();
  }

  /** Returns the number that a word stands for, or 0. */
  private static int counterOf(String word) {
    return switch (word) {
      case "i", "one" -> 1;
      case "ii", "two" -> 2;
      case "iii", "three" -> 3;
      default -> word.matches("\\d{1,9}") ? Integer.parseInt(word) : 0;
    };
  }

  /** Returns whether a program's path tells which of a challenge's parts it solves. */
  boolean namesPart(UserProgram program, List<Lesson> lessons) {
    return bestScore(program, lessons) > 0;
  }

  /** Returns the numbers of the parts that a path fits best, which are all if it names none. */
  List<String> bestParts(UserProgram program, List<Lesson> lessons) {
    int best = bestScore(program, lessons);
    return lessons.stream()
        .filter(lesson -> score(program, lesson, lessons) == best)
        .map(Lesson::number)
        .toList();
  }

  private int bestScore(UserProgram program, List<Lesson> lessons) {
    return lessons.stream().mapToInt(lesson -> score(program, lesson, lessons)).max().orElse(0);
  }

  /** Looks for the part's letter, or else for the title's words that tell the parts apart. */
  private int score(UserProgram program, Lesson lesson, List<Lesson> lessons) {
    List<String> words = wordsOf(nameOf(program));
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
            .filter(word -> !NEUTRAL_WORD.matcher(word).matches())
            .filter(word -> words.stream().anyMatch(each -> stemOf(each).equals(stemOf(word))))
            .count();
  }

  /** A word of a title has other forms and spellings, such as "efficiency" or "commited". */
  private static String stemOf(String word) {
    return word.substring(0, Math.min(word.length(), 5));
  }

  private String nameOf(UserProgram program) {
    Path path = root.relativize(program.path().toAbsolutePath().normalize());
    // A Java package may begin with a country's code, such as de, which names no parts.
    return path.toString().replaceFirst("src/main/\\w+/[a-z]{2}/", "")
        + "/"
        + Objects.requireNonNullElse(program.binary(), "");
  }

  private static List<String> wordsOf(String text) {
    // The letter of c3 or v1 abbreviates a word such as challenge, and is no letter of a part.
    String withoutPrefixes = text.replaceAll("(?<!\\p{Alnum})\\p{Alpha}(?=\\d)", "");
    String unabbreviated =
        withoutPrefixes.replaceAll("(?<!\\p{Alpha})ft(?!\\p{Alpha})", "fault-tolerant");
    return WORD.matcher(unabbreviated)
        .results()
        .map(word -> word.group().toLowerCase(Locale.ROOT))
        .toList();
  }
}
