package dev.glomers.session.project;

import dev.glomers.session.course.Course;
import dev.glomers.session.course.Lesson;
import dev.glomers.spec.UserProgram;
import java.io.IOException;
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
 * knowledge: a node's path, which needs no build, and a <em>probe</em>, which is a short run that
 * shows which requests the node answers. A path counts until a probe refutes it. A node keeps a
 * challenge of the previous check when it breaks, so that an old copy cannot pass in its place.
 */
public final class Discovery {
  /** Runs a program to see which challenges it answers. */
  public interface Prober {
    /**
     * Tries a program with the requests of some challenges, given by their numbers. Returns no
     * probe for a <em>library</em>, which is a program that ends quietly before {@code init_ok}.
     */
    Optional<Probe> probe(UserProgram program, List<String> challenges) throws IOException;
  }

  /** The challenges that a program has answered, and the others that it attempts in vain. */
  public record Probe(Set<String> answered, Set<String> broken) {
    public static final Probe NOTHING = new Probe(Set.of(), Set.of());
  }

  private final ProjectFile usersKeys;
  private final ProjectFile previousFile;
  private final List<UserProgram> nodes;
  private final Prober prober;
  private final ProgramNames names;
  private final Map<UserProgram, Optional<Probe>> probes = new HashMap<>();

  Discovery(
      ProjectFile usersKeys, ProjectFile previousFile, List<UserProgram> nodes, Prober prober) {
    this.usersKeys = usersKeys;
    this.previousFile = previousFile;
    this.nodes = nodes;
    this.prober = prober;
    names = new ProgramNames(usersKeys.root());
  }

  /** Probes the nodes whose paths name no challenge, if a challenge's first part is still open. */
  void probeUnnamed() throws IOException {
    Set<String> assigned = guesses().keySet();
    if (!Course.challenges().stream().map(Discovery::firstPartOf).allMatch(assigned::contains)) {
      probe(node -> !names.namesAnyChallenge(node));
    }
  }

  void probeAll() throws IOException {
    probe(node -> true);
  }

  /** Verifies the guess that a node is for a challenge, and looks further if the node is not. */
  void verify(UserProgram node, String challenge) throws IOException {
    if (!probes.containsKey(node)
        && prober.probe(node, List.of(challenge)).equals(Optional.of(Probe.NOTHING))) {
      probe(node::equals);
    }
    if (answersOnlyOthers(node, challenge)) {
      probeAll();
    }
  }

  private void probe(Predicate<UserProgram> isSelected) throws IOException {
    for (UserProgram node : nodes) {
      if (isSelected.test(node) && !probes.containsKey(node)) {
        probes.put(node, prober.probe(node, Course.challenges()));
      }
    }
  }

  /** Returns the guessed programs by the numbers of their parts. */
  Map<String, UserProgram> guesses() {
    Map<String, UserProgram> guesses = new TreeMap<>();
    for (String challenge : Course.challenges()) {
      List<Lesson> lessons = Course.lessonsOf(challenge);
      // Later parts borrow the program that the user has chosen, unless a path names such a part.
      boolean hasChosen = lessons.stream().map(Lesson::number).anyMatch(usersKeys::assigns);
      names
          .assign(lessons, candidatesFor(challenge), node -> hadChallenge(node, challenge))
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

  /**
   * Returns the guesses that the next check may build on. A node that has only ever failed a
   * challenge's probe is left out, because it must give way to a node that answers.
   */
  Map<String, UserProgram> lastingGuesses() {
    Map<String, UserProgram> guesses = guesses();
    for (Lesson lesson : Course.lessons()) {
      UserProgram node = guesses.get(lesson.number());
      String challenge = lesson.challenge();
      if (node != null && !isNamedFor(node, challenge) && !answersOrKeeps(node, challenge)) {
        guesses.remove(lesson.number());
      }
    }
    return guesses;
  }

  /**
   * Prefers the nodes that are named for a challenge, then those that answer it, then broken ones.
   */
  private List<UserProgram> candidatesFor(String challenge) {
    List<UserProgram> named = select(node -> isNamedFor(node, challenge));
    if (names.assign(Course.lessonsOf(challenge), named).containsKey(firstPartOf(challenge))) {
      return named;
    }
    return Stream.of(
            select(
                node ->
                    named.contains(node) || (answersOrKeeps(node, challenge) && !isNamed(node))),
            select(node -> answersOrKeeps(node, challenge)),
            select(node -> isBrokenFor(node, challenge) && (nodes.size() == 1 || !isNamed(node))))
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
            && nodes.stream()
                .anyMatch(
                    other -> names.namesChallenge(other, challenge) && answers(other, challenge));
    return isInSeries || probeOf(node).answered().stream().allMatch(this::hasEvidentNode);
  }

  private boolean hasEvidentNode(String challenge) {
    return usersKeys.assigns(firstPartOf(challenge))
        || nodes.stream()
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
    return probes.getOrDefault(node, Optional.empty()).orElse(Probe.NOTHING);
  }

  private boolean answers(UserProgram node, String challenge) {
    return probeOf(node).answered().contains(challenge);
  }

  /**
   * A node keeps its previous challenge, unless it now is a library or attempts only other
   * challenges.
   */
  private boolean answersOrKeeps(UserProgram node, String challenge) {
    return answers(node, challenge)
        || (probes.getOrDefault(node, Optional.empty()).isPresent()
            && hadChallenge(node, challenge)
            && (isBrokenFor(node, challenge) || probeOf(node).equals(Probe.NOTHING)));
  }

  private boolean hadChallenge(UserProgram node, String challenge) {
    return Course.lessonsOf(challenge).stream()
        .flatMap(lesson -> previousFile.settingsOf(lesson.number()).stream())
        .anyMatch(settings -> settings.starts(node));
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
    return nodes.stream().filter(condition).toList();
  }

  private static String firstPartOf(String challenge) {
    return Course.lessonsOf(challenge).get(0).number();
  }

  /** Returns whether neither the path nor the probe of a program points to another challenge. */
  private boolean mayBeFor(UserProgram program, String challenge) {
    return isNamedFor(program, challenge)
        || answers(program, challenge)
        || (!isNamed(program) && probeOf(program).answered().isEmpty());
  }

  /**
   * Returns whether a node is worth trying for a part. A node that is named for an earlier part is
   * not. A node that is named for a later part is, unless another node is named for this part.
   */
  boolean maySolve(UserProgram node, Lesson lesson) {
    List<Lesson> lessons = Course.lessonsOf(lesson.challenge());
    List<String> parts = names.bestParts(node, lessons);
    boolean isForLaterPart = parts.get(parts.size() - 1).compareTo(lesson.number()) > 0;
    boolean partHasNamedNode =
        nodes.stream()
            .filter(other -> mayBeFor(other, lesson.challenge()) && names.namesPart(other, lessons))
            .anyMatch(other -> names.bestParts(other, lessons).contains(lesson.number()));
    return mayBeFor(node, lesson.challenge())
        && (parts.contains(lesson.number()) || (isForLaterPart && !partHasNamedNode));
  }

  /** Returns the numbers of the parts that a program may solve, of which there is at least one. */
  List<String> possiblePartsOf(UserProgram program) {
    return Course.challenges().stream()
        .filter(challenge -> mayBeFor(program, challenge))
        .flatMap(challenge -> names.bestParts(program, Course.lessonsOf(challenge)).stream())
        .toList();
  }
}
