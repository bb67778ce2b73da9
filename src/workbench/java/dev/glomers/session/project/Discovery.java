package dev.glomers.session.project;

import dev.glomers.session.course.Course;
import dev.glomers.session.course.Lesson;
import dev.glomers.spec.UserProgram;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Guesses the programs of the parts that the user's keys leave open. It has two sources of
 * knowledge: a node's path, which needs no build, and a <em>probe</em>, which is a short run that
 * shows which requests the node answers. It knows nothing of earlier checks.
 */
public final class Discovery {
  /** Runs a program to see which challenges it answers. */
  public interface Prober {
    /** Returns those of some challenges, given by their numbers, that a program answers. */
    Set<String> probe(UserProgram program, List<String> challenges) throws IOException;
  }

  private final ProjectFile usersKeys;
  private final List<UserProgram> nodes;
  private final ProgramNames names;
  private final Map<UserProgram, Set<String>> answeredChallenges = new HashMap<>();

  Discovery(ProjectFile usersKeys, List<UserProgram> nodes) {
    this.usersKeys = usersKeys;
    this.nodes = nodes;
    names = new ProgramNames(usersKeys.root());
  }

  /** Probes the nodes whose paths name no challenge, if a challenge's first part is still open. */
  void probe(Prober prober) throws IOException {
    Map<String, UserProgram> byPaths = guesses();
    List<String> open = new ArrayList<>();
    for (String challenge : Course.challenges()) {
      String firstPart = Course.lessonsOf(challenge).get(0).number();
      if (!usersKeys.assigns(firstPart) && !byPaths.containsKey(firstPart)) {
        open.add(challenge);
      }
    }
    for (UserProgram node : nodes) {
      // A learner's only program often keeps the name of the first challenge.
      if (!open.isEmpty() && (nodes.size() == 1 || !names.namesAnyChallenge(node))) {
        answeredChallenges.put(node, prober.probe(node, open));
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
          .assign(lessons, nodes.stream().filter(node -> isFor(node, challenge)).toList())
          .forEach(
              (part, node) -> {
                boolean mayBorrow = hasChosen && !part.equals(lessons.get(0).number());
                if (!usersKeys.assigns(part) && (!mayBorrow || names.namesPart(node, lessons))) {
                  guesses.put(part, node);
                }
              });
    }
    return guesses;
  }

  /** Returns whether neither the path nor the probe of a program points to another challenge. */
  boolean mayBeFor(UserProgram program, String challenge) {
    return isFor(program, challenge)
        || Course.challenges().stream().noneMatch(other -> isFor(program, other));
  }

  private boolean isFor(UserProgram program, String challenge) {
    return names.namesChallenge(program, challenge)
        || answeredChallenges.getOrDefault(program, Set.of()).contains(challenge);
  }

  /** Returns the number of a part that an unused program may solve, and prefers an open part. */
  String suggestPart(UserProgram program, ProjectFile file) {
    List<String> parts =
        Course.challenges().stream()
            .filter(challenge -> mayBeFor(program, challenge))
            .flatMap(challenge -> names.bestParts(program, Course.lessonsOf(challenge)).stream())
            .toList();
    return parts.stream().filter(part -> !file.assigns(part)).findFirst().orElse(parts.get(0));
  }
}
