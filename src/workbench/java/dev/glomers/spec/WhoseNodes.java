package dev.glomers.spec;

import dev.glomers.part.Part;
import dev.glomers.part.Solution;
import dev.glomers.support.error.UserError;
import dev.glomers.support.text.Shipped;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Names the code that a test runs, so that a user cannot mistake our solution for their own. */
public final class WhoseNodes {
  private WhoseNodes() {}

  /** Returns a sentence that says which code some tests have run. */
  public static String describe(List<TestCase> tests) {
    return tests.stream()
        .map(test -> nameOf(test.part(), Optional.ofNullable(test.spec().program())))
        .distinct()
        .collect(Collectors.joining(", and ", "The nodes ran ", "."));
  }

  /** Returns the name of a program, or else that of the Java challenge that a part selects. */
  public static String nameOf(Part part, Optional<UserProgram> program) {
    if (program.isPresent()) {
      return program.get().name();
    } else if (!isOurs(part.challenge())) {
      return "your challenge " + part.challenge();
    }
    Solution solution = part.solution();
    return solution.equals(Solution.TUNED) || solution.equals(Solution.TEXTBOOK)
        ? "Glomers' own %s solution".formatted(solution.name())
        : "Glomers' own solution " + solution.name();
  }

  /**
   * Refuses to replay the failure of a user's bean with one of our solutions.
   *
   * @param part the failure's part, with the saved properties
   */
  public static void requireOwnChallenge(Part part, String bean) {
    UserError.throwUnless(
        !isOurs(part.challenge()),
        "--replay: your challenge %s has saved this failure, so replay it in that challenge's project"
            .formatted(bean));
  }

  /** Returns whether Glomers ships a challenge of this name. */
  public static boolean isOurs(String challenge) {
    return Shipped.CHALLENGES.contains(challenge);
  }

  /** Returns whether a challenge is one of our solutions on Raft. */
  public static boolean isOurRaft(String challenge) {
    return challenge.equals("lin-kv") || challenge.equals("list-append");
  }
}
