package dev.glomers.session.project;

import dev.glomers.session.course.Course;
import dev.glomers.session.course.Lesson;
import dev.glomers.spec.UserProgram;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Guesses the programs of the parts that the user's keys leave open. It has two sources of
 * knowledge: a node's path, which needs no build, and a <em>probe</em>, which is a short run that
 * shows which requests the node answers. A path counts until a probe refutes it. Nothing is known
 * of earlier checks.
 */
public final class Discovery {
  /** Runs a program to see which challenges it answers. */
  public interface Prober {
    /** Returns those of some challenges, given by their numbers, that a program answers. */
    Set<String> probe(UserProgram program, List<String> challenges) throws IOException;
  }

  private final ProjectFile usersKeys;
  private final List<UserProgram> nodes;
  private final Prober prober;
  private final ProgramNames names;
  private final Map<UserProgram, Set<String>> answeredChallenges = new HashMap<>();

  Discovery(ProjectFile usersKeys, List<UserProgram> nodes, Prober prober) {
    this.usersKeys = usersKeys;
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
    if (!answeredChallenges.containsKey(node) && prober.probe(node, List.of(challenge)).isEmpty()) {
      probe(node::equals);
    }
    if (!answers(node, challenge) && !answersNothing(node)) {
      probeAll();
    }
  }

  private void probe(Predicate<UserProgram> isSelected) throws IOException {
    for (UserProgram node : nodes) {
      if (isSelected.test(node) && !answeredChallenges.containsKey(node)) {
        answeredChallenges.put(node, prober.probe(node, Course.challenges()));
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

  /** Prefers the nodes that are named for a challenge, and then those without any such name. */
  private List<UserProgram> candidatesFor(String challenge) {
    List<UserProgram> named = select(node -> isNamedFor(node, challenge));
    if (names.assign(Course.lessonsOf(challenge), named).containsKey(firstPartOf(challenge))) {
      return named;
    }
    List<UserProgram> candidates =
        select(node -> named.contains(node) || (answers(node, challenge) && !isNamed(node)));
    return candidates.isEmpty() ? select(node -> answers(node, challenge)) : candidates;
  }

  /**
   * Returns whether a node's path names a challenge, and the node's probe has not refuted that. A
   * node that does not answer its challenge is usually unfinished, and may still answer the
   * challenge from which it was copied. It is misnamed only if it answers a vacant challenge.
   */
  private boolean isNamedFor(UserProgram node, String challenge) {
    return names.namesChallenge(node, challenge)
        && (answers(node, challenge) || answersOf(node).stream().noneMatch(this::isVacant));
  }

  private boolean isVacant(String challenge) {
    return !usersKeys.assigns(firstPartOf(challenge))
        && select(node -> names.namesChallenge(node, challenge)).stream()
            .noneMatch(node -> answers(node, challenge) || answersNothing(node));
  }

  private boolean isNamed(UserProgram node) {
    return Course.challenges().stream().anyMatch(challenge -> isNamedFor(node, challenge));
  }

  private Set<String> answersOf(UserProgram node) {
    return answeredChallenges.getOrDefault(node, Set.of());
  }

  private boolean answers(UserProgram node, String challenge) {
    return answersOf(node).contains(challenge);
  }

  /** Returns whether no answer of a node is known, which also holds before its probe. */
  private boolean answersNothing(UserProgram node) {
    return answersOf(node).isEmpty();
  }

  private List<UserProgram> select(Predicate<UserProgram> condition) {
    return nodes.stream().filter(condition).toList();
  }

  private static String firstPartOf(String challenge) {
    return Course.lessonsOf(challenge).get(0).number();
  }

  /** Returns whether neither the path nor the probe of a program points to another challenge. */
  boolean mayBeFor(UserProgram program, String challenge) {
    return isNamedFor(program, challenge)
        || answers(program, challenge)
        || (!isNamed(program) && answersNothing(program));
  }

  /** Returns the numbers of the parts that a program may solve, of which there is at least one. */
  List<String> possiblePartsOf(UserProgram program) {
    return Course.challenges().stream()
        .filter(challenge -> mayBeFor(program, challenge))
        .flatMap(challenge -> names.bestParts(program, Course.lessonsOf(challenge)).stream())
        .toList();
  }
}
