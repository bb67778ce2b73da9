package dev.glomers.check.guess;

import dev.glomers.part.Part;
import dev.glomers.session.course.Course;
import dev.glomers.session.course.Lesson;
import dev.glomers.session.project.ProgramSettings;
import dev.glomers.session.project.ProjectFile;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.error.BuildFailure;
import dev.glomers.support.error.UserError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A learner's project as one check finds it. It knows the program of each part, which is the first
 * of these that exists:
 *
 * <ol>
 *   <li>the program that a key of the {@link ProjectFile} names, or that {@link Discovery} has
 *       guessed;
 *   <li>the program of the nearest earlier part of the same challenge, because a learner begins
 *       each part with the previous solution;
 *   <li>once the nodes have been probed, the program of the nearest later part of the same
 *       challenge.
 * </ol>
 *
 * <p>A program that is only guessed may have <em>rivals</em>, which are the other programs that the
 * user may mean. A verdict stands only if it is the same for all of them.
 */
public final class Guess {
  private static final String HOW_TO_BEGIN =
      "Name your program in glomers.properties or with --go, --cargo or --bin. To start a new project,"
          + " run glomers init quarkus (or go, rust, java, python).";

  @SuppressWarnings("InlineFormatString") // This advice stands beside its alternatives.
  private static final String HOW_TO_NAME =
      "%s looks like part of a node, but Glomers cannot tell how to build and start it. Create the file %s with the two lines"
          + " \"build=<your build command>\" and \"bin=<the executable that you pass to Maelstrom>\".";

  private static final String HOW_TO_SELECT =
      "If one of the programs above is your node, put its line into glomers.properties. Otherwise, name your"
          + " node in that file, or with --go, --cargo or --bin.";

  /** A repository may have thousands of scripts, whose list would help nobody. */
  private static final int MAX_LISTED_PROGRAMS = 30;

  private final ProgramSearch search;
  private final Discovery discovery;
  private final ProjectFile found;
  private final ProjectFile usersKeys;
  private final Consumer<String> notices;

  /** Whether the only node is a program that an earlier command line has named. */
  private final boolean usesNamedProgram;

  /** The user's keys, followed by the guesses. */
  private ProjectFile file;

  private boolean hasProbed;

  /**
   * Reads a project, and guesses the programs of its open parts.
   *
   * @param askedPart the number of the first part that the user has asked about
   * @throws UserError if the project's file is invalid, or if the directory has no node at all
   */
  public Guess(Path root, String askedPart, Discovery.Prober prober, Consumer<String> notices)
      throws IOException {
    this.notices = notices;
    found = ProjectFile.read(root);
    usersKeys = found.withoutGuesses();
    file = usersKeys;
    search = ProgramSearch.run(root);
    usesNamedProgram = search.nodes().isEmpty() && found.namedProgram().isPresent();
    List<UserProgram> nodes =
        usesNamedProgram ? List.of(found.namedProgram().orElseThrow()) : search.nodes();
    discovery = new Discovery(usersKeys, search, nodes, prober);
    hasProbed = !isConfigured();
    if (hasProbed) {
      discovery.probeUnnamed();
    }
    updateGuesses();
    if (file.programs().isEmpty() && nodes.isEmpty()) {
      saveGuesses();
      if (!search.tools().isEmpty()) {
        notices.accept(String.join("\n", describeUnusedPrograms(askedPart)));
      }
      throw new UserError("found no node in %s. %s".formatted(root, adviceWithoutNode()));
    }
  }

  /** Probes all nodes, which may give the open parts a program. */
  public void searchMissing() throws IOException {
    hasProbed = true;
    discovery.probeAll();
    updateGuesses();
  }

  /** Probes the program of a part if that is only a guess, and corrects the guess. */
  public void verifyGuess(Part part, String challenge) throws IOException {
    ProgramSettings tested = programOf(part).orElseThrow();
    for (UserProgram node : Set.copyOf(discovery.guesses().values())) {
      if (tested.starts(node) && !usersKeys.assigns(part.name())) {
        discovery.verify(node, challenge);
      }
    }
    updateGuesses();
  }

  /** Probes a rival, which may turn out to be no node, or the node of another challenge. */
  public void verifyRival(ProgramSettings rival) throws IOException {
    discovery.probe(rival::starts);
    updateGuesses();
  }

  /**
   * Starts a script in a copy of the project, unless the user has named it. If the script turns out
   * to be a tool, the part gets another program.
   *
   * @throws UserError if the script must not run in the project itself
   */
  public void tryIfGuessedScript(Part part, ProgramSettings program) throws IOException {
    Optional<UserProgram> node = nodeOf(program);
    if (node.isEmpty() || usersKeys.programs().stream().anyMatch(program::selectsSameAs)) {
      return;
    }
    TrialResult trial = discovery.tryIfScript(node.get());
    if (!trial.isSafe()) {
      updateGuesses();
      throw new BuildFailure(
          "in a copy of the project, it changed one of your files and did not answer init. If it is your node, add this line to %s: %s"
              .formatted(ProjectFile.NAME, lineThatSelects(Course.numberOf(part), node.get())),
          trial.exit());
    }
  }

  private Optional<UserProgram> nodeOf(ProgramSettings program) {
    return discovery.nodes().stream().filter(program::starts).findFirst();
  }

  /**
   * Returns the rivals of a part's program. The programs of the challenge's other parts count only
   * if this part has no program of its own, and the one that it has borrowed does not solve it.
   */
  public List<ProgramSettings> rivalsOf(Lesson lesson, boolean isSolved) {
    String number = lesson.number();
    Optional<UserProgram> guess = programOf(number).flatMap(this::nodeOf);
    if (guess.isEmpty() || isChosen(guess.get(), lesson)) {
      return List.of();
    }
    boolean includesOtherParts = !isSolved && !file.assigns(number);
    return discovery.alternativesTo(guess.get(), lesson, includesOtherParts).stream()
        .filter(node -> includesOtherParts || !usesForChallenge(file, node, lesson))
        .map(node -> usersKeys.with(usersKeys.toLines(number, node)))
        .map(keys -> keys.settingsOf(number).orElseThrow())
        .toList();
  }

  /** A key for one part also speaks for the next parts, unless its program is named for a part. */
  private boolean isChosen(UserProgram node, Lesson lesson) {
    return usersKeys.assigns(lesson.number())
        || (usesForChallenge(usersKeys, node, lesson) && !discovery.namesPart(node, lesson));
  }

  private static boolean usesForChallenge(ProjectFile keys, UserProgram node, Lesson lesson) {
    return Course.lessonsOf(lesson.challenge()).stream()
        .flatMap(each -> keys.settingsOf(each.number()).stream())
        .anyMatch(settings -> settings.starts(node));
  }

  private void updateGuesses() {
    List<String> guesses = toLines(discovery.guesses());
    List<ProgramSettings> before = file.programs();
    file = usersKeys.with(guesses);
    if (!found.isGenerated() && !guesses.isEmpty() && !file.programs().equals(before)) {
      notices.accept(
          "beyond %s, guessing %s".formatted(ProjectFile.NAME, String.join(", ", guesses)));
    }
  }

  private List<String> toLines(Map<String, UserProgram> guesses) {
    List<String> lines = new ArrayList<>();
    guesses.forEach((part, node) -> lines.addAll(usersKeys.toLines(part, node)));
    return lines;
  }

  private boolean mayReplaceFile() {
    return found.isGenerated() && !usesNamedProgram;
  }

  /** Returns the guesses without those nodes that have only ever failed a challenge's probe. */
  private Map<String, UserProgram> evidentGuesses() {
    Map<String, UserProgram> guesses = discovery.guesses();
    for (Lesson lesson : Course.lessons()) {
      guesses.computeIfPresent(
          lesson.number(),
          (part, node) -> discovery.isEvidentlyFor(node, lesson.challenge()) ? node : null);
    }
    return guesses;
  }

  /**
   * Returns the guesses that have no rival. Only they become keys of the file, because every key
   * turns into the user's choice once the user edits any line.
   */
  private Map<String, UserProgram> certainGuesses() {
    Map<String, UserProgram> guesses = evidentGuesses();
    Course.lessons().stream()
        .filter(lesson -> !rivalsOf(lesson, /* isSolved= */ true).isEmpty())
        .forEach(lesson -> guesses.remove(lesson.number()));
    return guesses;
  }

  /** Returns the keys that the project's file has after this check. */
  private ProjectFile savedKeys() {
    return mayReplaceFile() ? usersKeys.with(toLines(certainGuesses())) : found;
  }

  /** Writes the guesses into the project's file, unless that file is the user's. */
  public void saveGuesses() throws IOException {
    Map<String, UserProgram> guesses = evidentGuesses();
    String parts = String.join(", ", guesses.keySet());
    if (!mayReplaceFile() || (guesses.isEmpty() && !ProjectFile.existsIn(file.root()))) {
      return;
    }
    List<String> lines = new ArrayList<>();
    guesses.keySet().removeAll(certainGuesses().keySet());
    if (!guesses.isEmpty()) {
      lines.add("These guesses are uncertain. Uncomment a line to choose its program:");
      guesses.forEach((part, node) -> lines.add(lineThatSelects(part, node)));
    }
    lines.addAll(describeUnusedPrograms(""));
    List<String> comments = lines.stream().map(line -> "# " + line.strip()).toList();
    if (savedKeys().with(comments).saveAsGuesses() && !parts.isEmpty()) {
      notices.accept(
          "found programs for %s, and recorded them in %s, which you may edit"
              .formatted(parts, ProjectFile.NAME));
    }
  }

  private String adviceWithoutNode() {
    if (!problems().isEmpty()) {
      return String.join(" ", problems()); // A problem, such as a missing tool, names its cure.
    } else if (!search.tools().isEmpty()) {
      return HOW_TO_SELECT;
    }
    return search
        .findSourceOfNode()
        .map(path -> HOW_TO_NAME.formatted(file.root().relativize(path), ProjectFile.NAME))
        .orElse(HOW_TO_BEGIN);
  }

  /** Returns whether a key of the user names any program. */
  public boolean isConfigured() {
    return !usersKeys.programs().isEmpty();
  }

  public Optional<ProgramSettings> programOf(Part part) {
    return programOf(Course.numberOf(part));
  }

  private Optional<ProgramSettings> programOf(String partNumber) {
    List<String> donors = new ArrayList<>(List.of(partNumber));
    Course.lessons().stream()
        .filter(lesson -> lesson.number().equals(partNumber))
        .forEach(lesson -> donors.addAll(neighborsOf(lesson)));
    return donors.stream()
        .flatMap(donor -> file.settingsOf(partNumber, donor).stream())
        .findFirst();
  }

  /** Returns the numbers of the parts whose program a part may borrow, best first. */
  private List<String> neighborsOf(Lesson lesson) {
    List<String> numbers =
        Course.lessonsOf(lesson.challenge()).stream().map(Lesson::number).toList();
    int position = numbers.indexOf(lesson.number());
    List<String> neighbors = new ArrayList<>();
    for (int earlier = position - 1; earlier >= 0; earlier--) {
      neighbors.add(numbers.get(earlier));
    }
    if (hasProbed) {
      neighbors.addAll(numbers.subList(position + 1, numbers.size()));
    }
    return neighbors;
  }

  /** Returns the reasons why the search may have missed programs. */
  public List<String> problems() {
    return search.problems().stream().map("Some programs are unknown: %s."::formatted).toList();
  }

  /** Returns the line that the user can append to the file to assign a program to a part. */
  public String lineThatSelects(Part part, ProgramSettings program) {
    return lineThatSelects(Course.numberOf(part), nodeOf(program).orElseThrow());
  }

  private String lineThatSelects(String partNumber, UserProgram program) {
    return savedKeys().toOverridingLine(partNumber, program);
  }

  /**
   * Lists the programs that no part uses, each as the line that selects it.
   *
   * @param openPart the number of the part that needs a program, or an empty string
   */
  public List<String> describeUnusedPrograms(String openPart) {
    List<String> lines = new ArrayList<>();
    listUnused("No part uses these nodes:", search.nodes(), openPart, lines);
    listUnused(
        "These programs were not run, because they may not be your nodes:",
        search.tools(),
        openPart,
        lines);
    if (!lines.isEmpty()) {
      lines.add("Such a line at the end of %s selects its program.".formatted(ProjectFile.NAME));
      lines.add("Change the line's number if the program solves another part.");
    }
    return lines;
  }

  private void listUnused(
      String title, List<UserProgram> programs, String openPart, List<String> lines) {
    List<UserProgram> unused =
        programs.stream()
            .filter(program -> !isInUse(program))
            .limit(MAX_LISTED_PROGRAMS + 1)
            .toList();
    if (!unused.isEmpty()) {
      lines.add(title);
    }
    ProjectFile saved = savedKeys();
    Comparator<String> bestFirst =
        Comparator.comparing((String part) -> !part.equals(openPart)).thenComparing(file::assigns);
    for (UserProgram program : unused.subList(0, Math.min(unused.size(), MAX_LISTED_PROGRAMS))) {
      String part = Collections.min(discovery.possiblePartsOf(program), bestFirst);
      lines.add("  " + saved.toOverridingLine(part, program));
    }
    if (unused.size() > MAX_LISTED_PROGRAMS) {
      lines.add("  and more");
    }
  }

  /** Returns whether a program is that of some part. */
  public boolean isInUse(UserProgram program) {
    return file.programs().stream().anyMatch(settings -> settings.starts(program));
  }
}
