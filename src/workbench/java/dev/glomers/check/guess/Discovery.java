package dev.glomers.check.guess;

import dev.glomers.check.guess.Probes.Probe;
import dev.glomers.part.Part;
import dev.glomers.session.course.Course;
import dev.glomers.session.course.Lesson;
import dev.glomers.session.project.ProjectFile;
import dev.glomers.spec.UserProgram;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Guesses the programs of the parts that the user's keys leave open. It has two sources of
 * knowledge: a node's path, which needs no build, and its probe. A path counts until a probe
 * refutes it.
 */
final class Discovery {
  private final ProjectFile usersKeys;
  private final ProgramSearch search;
  private final Probes probes;
  private final DryRun.Runner dryRunner;
  private final ProgramNames names;
  private final Map<UserProgram, Probe> results = new HashMap<>();
  private final Map<UserProgram, DryRun.Result> dryRuns = new HashMap<>();

  Discovery(ProjectFile usersKeys, ProgramSearch search, Probes probes, DryRun.Runner dryRunner) {
    this.usersKeys = usersKeys;
    this.search = search;
    this.probes = probes;
    this.dryRunner = dryRunner;
    names = new ProgramNames(usersKeys.root());
  }

  /**
   * Gives a script its dry run, unless that has been done, and returns the result. A tool is no
   * longer among the nodes afterward.
   */
  DryRun.Result dryRunIfScript(UserProgram node) throws IOException {
    if (search.isScript(node) && search.nodes().contains(node) && !dryRuns.containsKey(node)) {
      dryRuns.put(node, dryRunner.run(usersKeys.root(), node));
    }
    DryRun.Result result = dryRuns.getOrDefault(node, DryRun.Result.SAFE);
    if (result.isTool()) {
      search.markAsTool(node);
    }
    return result;
  }

  /** Probes the nodes whose paths name no challenge, if a challenge's first part is still open. */
  void probeUnnamed() throws IOException {
    Set<String> assigned = guesses().keySet();
    if (!Course.challenges().stream().map(Discovery::firstPartOf).allMatch(assigned::contains)) {
      // A file that is named for a workload beyond the course may be a node's library.
      probe(
          node ->
              !names.namesAnyWorkload(node)
                  || (!names.namesAnyChallenge(node) && !search.importersOf(node).isEmpty()));
    }
  }

  /** Verifies the guess that a node is for a challenge, and looks further if the node is not. */
  void verify(UserProgram node, String challenge) throws IOException {
    if (!results.containsKey(node)
        && probes.run(node, List.of(challenge)).orElse(Probe.NOTHING).equals(Probe.NOTHING)) {
      probe(node::equals);
    }
    if (answersOnlyOthers(node, challenge)) {
      probe(each -> true);
    }
  }

  /** Tries the selected nodes with the requests of all challenges, unless that has been done. */
  void probe(Predicate<UserProgram> isSelected) throws IOException {
    for (UserProgram node : select(isSelected.and(each -> !results.containsKey(each)))) {
      Optional<Probe> result =
          probes.withinTimeLimit(node, () -> dryRunIfScript(node).isSafe()).orElse(false)
              ? probes.run(node, Course.challenges())
              : Optional.of(Probe.NOTHING);
      Probe probe = result.orElse(Probe.NOTHING);
      // A node that answers nothing, as after a typo, shows its challenges only in its source.
      Set<String> mentioned = search.challengesMentionedBy(node);
      boolean usesSource = probe.answered().isEmpty() && !mentioned.isEmpty();
      results.put(node, usesSource ? new Probe(Set.of(), mentioned) : probe);
      // A library ends at once or refuses all requests, but so does a node that is unfinished.
      boolean mayBeLibrary =
          result.isEmpty() || (probe.equals(Probe.NOTHING) && !names.namesAnyWorkload(node));
      if ((mayBeLibrary && !search.importersOf(node).isEmpty()) || isLeftover(node)) {
        search.markAsTool(node);
      }
    }
  }

  /** Returns whether a script is imported by a node whose name claims the script's own part. */
  private boolean yieldsToImporter(UserProgram script, String challenge) {
    List<Lesson> lessons = Course.lessonsOf(challenge);
    List<String> parts = names.bestParts(script, lessons);
    return search.importersOf(script).stream()
        .filter(importer -> names.namesOnlyWorkload(importer) && search.nodes().contains(importer))
        .filter(importer -> isNamedFor(importer, challenge) && !names.areInSeries(script, importer))
        .map(importer -> names.bestParts(importer, lessons))
        .anyMatch(claimed -> parts.containsAll(claimed) && claimed.contains(parts.get(0)));
  }

  /**
   * Returns whether a probed program is a template or a tool. Such a program behaves like a broken
   * node, so only its path tells. A word that all paths have tells nothing.
   */
  private boolean isLeftover(UserProgram node) {
    return probeOf(node).answered().isEmpty()
        && !names.namesAnyChallenge(node)
        && names.namesTemplateOrTool(node)
        && !search.nodes().stream().allMatch(names::namesTemplateOrTool);
  }

  /** Returns the guessed programs by the numbers of their parts. */
  Map<String, UserProgram> guesses() {
    Map<String, UserProgram> guesses = new TreeMap<>();
    for (String challenge : Course.challenges()) {
      List<Lesson> lessons = Course.lessonsOf(challenge);
      // Later parts borrow the program that the user has chosen, unless a path names such a part.
      boolean hasChosen = lessons.stream().map(Lesson::number).anyMatch(usersKeys::assigns);
      names
          .assign(lessons, candidatesFor(challenge))
          .forEach(
              (part, node) -> {
                boolean mayBorrow = hasChosen && !part.equals(firstPartOf(challenge));
                if (!usersKeys.assigns(part) && (!mayBorrow || names.namesPart(node, lessons))) {
                  guesses.put(part, node);
                }
              });
    }
    return guesses;
  }

  /** Returns the guesses without those nodes that have only ever failed a challenge's probe. */
  Map<String, UserProgram> evidentGuesses() {
    Map<String, UserProgram> guesses = guesses();
    for (Lesson lesson : Course.lessons()) {
      String challenge = lesson.challenge();
      guesses.computeIfPresent(
          lesson.number(),
          (part, node) -> isNamedFor(node, challenge) || answers(node, challenge) ? node : null);
    }
    return guesses;
  }

  /**
   * Prefers the nodes that are named for a challenge, then those that answer it, then broken ones.
   */
  private List<UserProgram> candidatesFor(String challenge) {
    List<UserProgram> named =
        select(node -> isNamedFor(node, challenge) && !yieldsToImporter(node, challenge));
    if (names.assign(Course.lessonsOf(challenge), named).containsKey(firstPartOf(challenge))) {
      return named;
    }
    return Stream.of(
            select(node -> named.contains(node) || (answers(node, challenge) && !isNamed(node))),
            select(node -> answers(node, challenge)),
            select(
                node ->
                    isBrokenFor(node, challenge) && (search.nodes().size() == 1 || !isNamed(node))))
        .filter(candidates -> !candidates.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  /**
   * Returns whether a node's path names a challenge, and the node's probe has not refuted that. A
   * node that ignores its challenge is usually unfinished, and may still answer the challenge from
   * which it was copied. It is misnamed only if it answers a challenge that has no other node, and
   * if its path does not place it in a series of parts whose other programs are rightly named.
   */
  private boolean isNamedFor(UserProgram node, String challenge) {
    if (!names.namesChallenge(node, challenge) || !answersOnlyOthers(node, challenge)) {
      return names.namesChallenge(node, challenge);
    }
    boolean isInSeries =
        names.namesPart(node, Course.lessonsOf(challenge))
            && search.nodes().stream()
                .anyMatch(
                    other -> names.namesChallenge(other, challenge) && answers(other, challenge));
    return isInSeries || probeOf(node).answered().stream().allMatch(this::hasEvidentNode);
  }

  private boolean hasEvidentNode(String challenge) {
    return usersKeys.assigns(firstPartOf(challenge))
        || search.nodes().stream()
            .anyMatch(
                node ->
                    names.namesChallenge(node, challenge)
                        ? !answersOnlyOthers(node, challenge)
                        : answers(node, challenge) && !names.namesAnyChallenge(node));
  }

  private boolean isNamed(UserProgram node) {
    return Course.challenges().stream().anyMatch(challenge -> isNamedFor(node, challenge));
  }

  private Probe probeOf(UserProgram node) {
    return results.getOrDefault(node, Probe.NOTHING);
  }

  private boolean answers(UserProgram node, String challenge) {
    return probeOf(node).answered().contains(challenge);
  }

  private boolean isBrokenFor(UserProgram node, String challenge) {
    return probeOf(node).broken().contains(challenge);
  }

  /** A broken attempt is no proof that a node solves another challenge. */
  private boolean answersOnlyOthers(UserProgram node, String challenge) {
    return !probeOf(node).answered().isEmpty()
        && !answers(node, challenge)
        && !isBrokenFor(node, challenge);
  }

  private List<UserProgram> select(Predicate<UserProgram> condition) {
    return search.nodes().stream().filter(condition).toList();
  }

  private static String firstPartOf(String challenge) {
    return Course.lessonsOf(challenge).get(0).number();
  }

  /**
   * Returns the nodes that may be meant for a part instead of a guessed node. If the guess has the
   * part in its path, so must they. Otherwise they name no part, this part, or the part from which
   * the guess is borrowed.
   *
   * @param includesLaterParts whether a node that is named for a later part counts too
   */
  List<UserProgram> alternativesTo(UserProgram guess, Lesson lesson, boolean includesLaterParts) {
    List<Lesson> lessons = Course.lessonsOf(lesson.challenge());
    List<String> partsOfGuess =
        names.namesPart(guess, lessons) ? names.bestParts(guess, lessons) : List.of();
    Predicate<UserProgram> fitsPart =
        node -> {
          List<String> parts = names.bestParts(node, lessons);
          if (partsOfGuess.contains(lesson.number())) {
            return names.namesPart(node, lessons) && parts.contains(lesson.number());
          }
          return parts.contains(lesson.number())
              || !Collections.disjoint(parts, partsOfGuess)
              || (includesLaterParts && Collections.max(parts).compareTo(lesson.number()) > 0);
        };
    return select(
        node -> !node.equals(guess) && maySolve(node, lesson.challenge()) && fitsPart.test(node));
  }

  private boolean maySolve(UserProgram node, String challenge) {
    boolean isProbed = results.containsKey(node);
    boolean isSilent = isProbed && probeOf(node).answered().isEmpty();
    if ((isSilent && !search.readsStdin(node)) || yieldsToImporter(node, challenge)) {
      return false;
    } else if (isNamed(node) || !names.otherWorkloadsOf(node).isEmpty()) {
      return isNamedFor(node, challenge);
    }
    return answers(node, challenge)
        || (search.challengesMentionedBy(node).contains(challenge)
            && (!isProbed || isBrokenFor(node, challenge)));
  }

  /** Returns whether a node's path tells which part of a lesson's challenge it solves. */
  boolean namesPart(UserProgram node, Lesson lesson) {
    return names.namesPart(node, Course.lessonsOf(lesson.challenge()));
  }

  /** Returns the nodes that are named for a part beyond the course, without their libraries. */
  List<UserProgram> namedFor(Part part) {
    List<UserProgram> named = select(node -> names.otherWorkloadsOf(node).contains(part.name()));
    return named.stream()
        .filter(node -> Collections.disjoint(search.importersOf(node), named))
        .toList();
  }

  /** Returns the skipped programs that fit a part, and the possible wrappers of its program. */
  List<UserProgram> mayBeMeant(Part part, UserProgram tested) {
    Stream<UserProgram> skipped = search.skipped().stream().filter(each -> fits(each, part));
    // Glomers builds and starts a Go or Rust program by itself.
    List<UserProgram> wrappers = tested.isSource() ? List.of() : search.wrappersOf(tested);
    return Stream.concat(wrappers.stream(), skipped)
        .filter(each -> possiblePartsOf(each).contains(Course.numberOf(part)))
        .toList();
  }

  private boolean fits(UserProgram skipped, Part part) {
    if (!search.usesProtocol(skipped)) {
      return names.namesOnlyWorkload(skipped) && skipped.isSource();
    }
    boolean mentionsPart = search.challengesMentionedBy(skipped).contains(Course.challengeOf(part));
    return (names.namesOnlyWorkload(skipped) || mentionsPart)
        && search.importersOf(skipped).isEmpty();
  }

  /** Returns the numbers of the parts that a program may solve, of which there is at least one. */
  List<String> possiblePartsOf(UserProgram program) {
    if (!names.otherWorkloadsOf(program).isEmpty()) {
      return names.otherWorkloadsOf(program);
    }
    boolean isUnknown = !isNamed(program) && probeOf(program).answered().isEmpty();
    return Course.challenges().stream()
        .filter(
            challenge -> isUnknown || isNamedFor(program, challenge) || answers(program, challenge))
        .flatMap(challenge -> names.bestParts(program, Course.lessonsOf(challenge)).stream())
        .toList();
  }
}
