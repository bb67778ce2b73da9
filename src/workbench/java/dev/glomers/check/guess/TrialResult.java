package dev.glomers.check.guess;

/**
 * What a script has done when it was started in a copy of its project.
 *
 * @param isSafe whether the script has answered {@code init}, or has left the user's files alone
 * @param isTool whether it has written files and exited with status 0. Any other script that is not
 *     safe may be a broken node.
 * @param exit describes the end of a script that is not safe, with the last lines of its stderr
 */
public record TrialResult(boolean isSafe, boolean isTool, String exit) {
  public static final TrialResult SAFE =
      new TrialResult(/* isSafe= */ true, /* isTool= */ false, "");
}
