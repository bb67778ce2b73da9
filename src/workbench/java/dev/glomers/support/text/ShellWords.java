package dev.glomers.support.text;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Converts between the words of a command and its text for a POSIX shell. */
public final class ShellWords {
  private static final Pattern HARMLESS = Pattern.compile("[\\w@%+=:,./-]+");

  /** Matches one word, including the spaces that are quoted or escaped. */
  private static final Pattern WORD =
      Pattern.compile("(?:'[^']*+'|\"[^\"]*+\"|\\\\.|[^ ])++", Pattern.DOTALL);

  /** Matches a quoted or escaped piece of a word. One of the three groups holds its content. */
  private static final Pattern QUOTED =
      Pattern.compile("'([^']*+)'|\"([^\"]*+)\"|\\\\(.)", Pattern.DOTALL);

  private ShellWords() {}

  /** Quotes a word, unless it contains only harmless characters. */
  public static String quote(String word) {
    return HARMLESS.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
  }

  /** Returns the command that a shell splits into these words. */
  public static String join(List<String> words) {
    return words.stream().map(ShellWords::quote).collect(Collectors.joining(" "));
  }

  /** Splits a command into words, and keeps their quotes. */
  public static List<String> splitKeepingQuotes(String command) {
    return WORD.matcher(command).results().map(MatchResult::group).toList();
  }

  /** Splits a command into words, and removes their quotes. Nothing is expanded. */
  public static List<String> split(String command) {
    return splitKeepingQuotes(command).stream()
        .map(word -> QUOTED.matcher(word).replaceAll("$1$2$3"))
        .toList();
  }
}
