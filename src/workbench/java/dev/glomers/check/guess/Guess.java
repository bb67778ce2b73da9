package dev.glomers.check.guess;

import dev.glomers.check.ladder.PartResult;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The candidates for the parts of one project, by the rules of {@linkplain dev.glomers.check.guess
 * this package}. A probe is slow, so it waits until it matters, and the candidates may change
 * during a check. One thread at a time may use an instance.
 */
public final class Guess {
  /** Tests a rival against the part for which it is a candidate. */
  public interface RivalTests {
    PartResult run(ProgramSettings rival) throws IOException;
  }

  private final List<Part> askedParts;
  private final Probes probes;
  private final Consumer<String> notices;
  private final ProgramSearch search;
  private final Discovery discovery;
  private final ProjectFile found;
  private final ProjectFile usersKeys;
  private final boolean isFileOfUser;

  /** Whether the file holds neither the user's keys nor the project's only node. */
  private final boolean mayReplaceFile;

  /** The user's keys, followed by the guesses. */
  private ProjectFile keys;

  private boolean hasProbed;

  /**
   * Reads a project, and guesses the programs of its open parts.
   *
   * @param course the parts whose requests a probe sends
   * @param askedParts the parts that the user has asked about
   * @throws UserError if the project's file is invalid, or if the directory has no node at all
   */
  public Guess(
      Path root,
      List<Part> course,
      List<Part> askedParts,
      Prober prober,
      DryRun.Runner dryRunner,
      Consumer<String> notices)
      throws IOException {
    this.askedParts = askedParts;
    this.notices = notices;
    probes = new Probes(course, prober, notices, Probes.TIME_LIMIT);
    found = ProjectFile.read(root);
    isFileOfUser = GuessFile.isUsers(found);
    usersKeys = GuessFile.withoutGuesses(found);
    keys = usersKeys;
    search = ProgramSearch.run(root);
    Optional<UserProgram> named = GuessFile.namedProgramOf(found);
    boolean usesNamedProgram = search.nodes().isEmpty() && named.isPresent();
    mayReplaceFile = !isFileOfUser && !usesNamedProgram;
    if (usesNamedProgram) {
      search.addNamedNode(named.orElseThrow());
    }
    boolean hasNodes = !search.nodes().isEmpty();
    discovery = new Discovery(usersKeys, search, probes, dryRunner);
    hasProbed = usersKeys.programs().isEmpty();
    if (hasProbed) {
      discovery.probeUnnamed();
    }
    updateKeys();
    if (keys.programs().isEmpty() && !hasNodes) {
      save();
      if (!search.tools().isEmpty()) {
        notices.accept(String.join("\n", describeUnusedPrograms(askedParts.get(0))));
      }
      throw new UserError("found no node in %s. %s".formatted(root, search.adviceWithoutNode()));
    }
  }

  /** Returns the program that the user has chosen for a part, or else the best guess. */
  public Optional<ProgramSettings> programOf(Part part) {
    return ownOrBorrowed(Course.numberOf(part)).or(() -> findStandIns(part).stream().findFirst());
  }

  /**
   * Returns the programs that may be meant for a part instead of its guessed program.
   *
   * @param isSolved whether the guessed program solves the part. If a stand-in does not, the other
   *     stand-ins are its rivals.
   */
  List<ProgramSettings> rivalsOf(Part part, boolean isSolved) {
    if (!isSolved && ownOrBorrowed(Course.numberOf(part)).isEmpty()) {
      return findStandIns(part).stream().skip(1).toList();
    }
    return Course.lessonOf(part).map(lesson -> rivalsOf(lesson, isSolved)).orElse(List.of());
  }

  /** If a borrowed program fails, the programs of the challenge's other parts are rivals too. */
  private List<ProgramSettings> rivalsOf(Lesson lesson, boolean isSolved) {
    String number = lesson.number();
    Optional<UserProgram> best = ownOrBorrowed(number).flatMap(this::nodeOf);
    if (best.isEmpty() || isChosen(best.get(), lesson)) {
      return List.of();
    }
    List<ProgramSettings> rivals = new ArrayList<>();
    boolean includesOtherParts = !keys.assigns(number) && !isSolved;
    for (UserProgram rival : discovery.alternativesTo(best.get(), lesson, includesOtherParts)) {
      if (includesOtherParts || !usesForChallenge(keys, rival, lesson)) {
        rivals.add(withKeys(Map.of(number, rival)).settingsOf(number).orElseThrow());
      }
    }
    return rivals;
  }

  /** A key for one part also speaks for the next parts, unless its program is named for a part. */
  private boolean isChosen(UserProgram node, Lesson lesson) {
    return usersKeys.assigns(lesson.number())
        || (usesForChallenge(usersKeys, node, lesson) && !discovery.namesPart(node, lesson));
  }

  private static boolean usesForChallenge(ProjectFile file, UserProgram node, Lesson lesson) {
    return Course.lessonsOf(lesson.challenge()).stream()
        .flatMap(each -> file.settingsOf(each.number()).stream())
        .anyMatch(settings -> settings.starts(node));
  }

  /** A learner begins each part with the previous solution, so an earlier part lends first. */
  private Optional<ProgramSettings> ownOrBorrowed(String partNumber) {
    List<String> donors = new ArrayList<>(List.of(partNumber));
    for (String challenge : Course.challenges()) {
      List<String> numbers = Course.lessonsOf(challenge).stream().map(Lesson::number).toList();
      int position = numbers.indexOf(partNumber);
      for (int earlier = position - 1; earlier >= 0; earlier--) {
        donors.add(numbers.get(earlier));
      }
      if (position >= 0 && hasProbed) {
        donors.addAll(numbers.subList(position + 1, numbers.size()));
      }
    }
    return donors.stream()
        .flatMap(donor -> keys.settingsOf(partNumber, donor).stream())
        .findFirst();
  }

  /**
   * Offers a part beyond the course the nodes that are named for it. Otherwise, the first part
   * without a program gets the nodes whose probes have shown no challenge. The test of that part
   * then shows the user the reason, such as the compiler's messages.
   */
  private List<ProgramSettings> findStandIns(Part part) {
    List<UserProgram> named = discovery.namedFor(part);
    if (!named.isEmpty()) {
      return named.stream().map(node -> ProgramSettings.of(keys.root(), node)).toList();
    }
    Optional<String> firstOpenPart =
        askedParts.stream()
            .filter(each -> ownOrBorrowed(Course.numberOf(each)).isEmpty())
            .map(Part::name)
            .findFirst();
    if (!usersKeys.programs().isEmpty() || !firstOpenPart.equals(Optional.of(part.name()))) {
      return List.of();
    }
    List<UserProgram> nodes =
        keys.programs().isEmpty() ? probes.probedNodes() : probes.brokenNodes();
    return nodes.stream()
        .filter(node -> search.nodes().contains(node) && !keys.uses(node))
        .map(node -> ProgramSettings.of(keys.root(), node))
        .toList();
  }

  private Optional<UserProgram> nodeOf(ProgramSettings program) {
    return search.nodes().stream().filter(program::starts).findFirst();
  }

  /** Probes all nodes, which may give the open parts a program. */
  public void probeAll() throws IOException {
    hasProbed = true;
    discovery.probe(node -> true);
    updateKeys();
  }

  /**
   * Gives a script its dry run, unless the user has named it. If the script turns out to be a tool,
   * the part gets another program.
   *
   * @throws UserError if the script must not run in the project itself
   */
  public void requireSafe(Part part, ProgramSettings program) throws IOException {
    Optional<UserProgram> node = nodeOf(program);
    if (node.isEmpty() || usersKeys.programs().stream().anyMatch(program::selectsSameAs)) {
      return;
    }
    DryRun.Result dryRun = discovery.dryRunIfScript(node.get());
    if (!dryRun.isSafe()) {
      updateKeys();
      throw new BuildFailure(
          "in a copy of the project, it changed one of your files and did not answer init. If it is your node, add this line to %s: %s"
              .formatted(ProjectFile.NAME, lineThatSelects(Course.numberOf(part), node.get())),
          dryRun.exit());
    }
  }

  /**
   * Keeps a guess from deciding a verdict: probes a guessed program that has failed, and tests its
   * rivals. If the part has another program afterward, the caller must begin again with that one.
   *
   * @param tested the result of {@link #programOf}
   * @return the result that replaces the program's own, if other programs may be meant
   */
  public Optional<Rivalry> verify(
      Part part, ProgramSettings tested, PartResult result, RivalTests tests) throws IOException {
    if (result instanceof PartResult.Failed) {
      probeIfGuessed(part);
    }
    if (!programOf(part).equals(Optional.of(tested))) {
      return Optional.empty();
    }
    boolean isSolved = result.verdict().allowsProgress();
    Map<ProgramSettings, PartResult> results = new LinkedHashMap<>(Map.of(tested, result));
    for (ProgramSettings rival : rivalsOf(part, isSolved)) {
      PartResult ofRival = tests.run(rival);
      if (!Rivalry.agree(ofRival, result)) {
        // The rival may turn out to be no node, or the node of another challenge.
        discovery.probe(rival::starts);
        updateKeys();
      }
      if (rivalsOf(part, isSolved).contains(rival)) {
        results.put(rival, ofRival);
      }
    }
    String number = Course.numberOf(part);
    boolean isChosen = usersKeys.settingsOf(number).isPresent();
    List<String> skipped =
        isSolved || isChosen
            ? List.of()
            : unused().describeSkipped(part, tested.program().orElseThrow());
    return Rivalry.among(
        part, results, each -> lineThatSelects(number, nodeOf(each).orElseThrow()), skipped);
  }

  private void probeIfGuessed(Part part) throws IOException {
    Optional<UserProgram> node = ownOrBorrowed(Course.numberOf(part)).flatMap(this::nodeOf);
    if (node.filter(discovery.guesses()::containsValue).isPresent()
        && !usersKeys.assigns(part.name())) {
      discovery.verify(node.get(), Course.challengeOf(part));
      updateKeys();
    }
  }

  private void updateKeys() {
    List<String> guesses = usersKeys.toLines(discovery.guesses());
    List<ProgramSettings> before = keys.programs();
    keys = usersKeys.with(guesses);
    if (isFileOfUser && !guesses.isEmpty() && !keys.programs().equals(before)) {
      notices.accept(
          "beyond %s, guessing %s".formatted(ProjectFile.NAME, String.join(", ", guesses)));
    }
  }

  private ProjectFile withKeys(Map<String, UserProgram> programsByPart) {
    return usersKeys.with(usersKeys.toLines(programsByPart));
  }

  /**
   * Returns the guesses that have no rival. Only they become keys of the file, because every key
   * turns into the user's choice once the user edits any line.
   */
  private Map<String, UserProgram> certainGuesses() {
    Map<String, UserProgram> guesses = discovery.evidentGuesses();
    Course.lessons().stream()
        .filter(lesson -> !rivalsOf(lesson, /* isSolved= */ true).isEmpty())
        .forEach(lesson -> guesses.remove(lesson.number()));
    return guesses;
  }

  /** Returns the keys that the project's file has after this check. */
  private ProjectFile savedKeys() {
    return mayReplaceFile ? withKeys(certainGuesses()) : found;
  }

  /** Returns the line that the user can append to the file to assign a program to a part. */
  private String lineThatSelects(String partNumber, UserProgram program) {
    return savedKeys().toOverridingLine(partNumber, program);
  }

  /** Writes the guesses into the project's file, unless that file is the user's. */
  public void save() throws IOException {
    Map<String, UserProgram> guesses = discovery.evidentGuesses();
    String parts = String.join(", ", guesses.keySet());
    if (!mayReplaceFile || (guesses.isEmpty() && !ProjectFile.existsIn(keys.root()))) {
      return;
    }
    List<String> lines = new ArrayList<>();
    guesses.keySet().removeAll(certainGuesses().keySet());
    if (!guesses.isEmpty()) {
      lines.add("These guesses are uncertain. Uncomment a line to choose its program:");
      guesses.forEach((part, node) -> lines.add(lineThatSelects(part, node)));
    }
    lines.addAll(unused().describe(""));
    List<String> comments = lines.stream().map(line -> "# " + line.strip()).toList();
    if (GuessFile.save(savedKeys().with(comments)) && !parts.isEmpty()) {
      notices.accept(
          "found programs for %s, and recorded them in %s, which you may edit"
              .formatted(parts, ProjectFile.NAME));
    }
  }

  /**
   * Records a program of the command line if the project has no other, and returns whether the file
   * changed. A program that was only named earlier does not count, so that the next replaces it.
   */
  public static boolean saveIfOnlyProgram(Path directory, UserProgram program) throws IOException {
    ProjectFile file = ProjectFile.read(directory);
    boolean hasOwnFile =
        ProjectFile.existsIn(ProjectFile.findRoot(directory))
            && GuessFile.namedProgramOf(file).isEmpty();
    return !hasOwnFile
        && ProgramSearch.run(directory).nodes().isEmpty()
        && GuessFile.save(
            GuessFile.withoutGuesses(file)
                .with(ProgramSettings.of(directory, program).toLines("")));
  }

  /** Returns whether a check has written a text, and the user has not edited it. */
  public static boolean isSaved(String text) {
    return GuessFile.isGenerated(text);
  }

  public List<UserProgram> probedNodes() {
    return probes.probedNodes();
  }

  /** Lists the programs that no part uses, each as the line that selects it for an open part. */
  public List<String> describeUnusedPrograms(Part openPart) {
    return unused().describe(Course.numberOf(openPart));
  }

  private UnusedPrograms unused() {
    return new UnusedPrograms(search, discovery, keys, savedKeys());
  }

  /** Returns sentences that say why the search may have missed programs. */
  public List<String> problems() {
    return search.problems();
  }
}
