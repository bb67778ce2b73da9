package dev.glomers.support.text;

import io.smallrye.config.common.utils.StringUtil;
import java.io.File;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Keeps secrets out of our files and our output. Any environment variable and any line of a {@code
 * .env} file counts as a secret, unless it is one of our own settings. We write a reference such as
 * <code>${MY_API_KEY}</code> in place of its value.
 */
public final class Secrets {
  /** Matches a variable of ours. The group omits any profile and any index in a list. */
  private static final String SETTING = "(?:_\\w+_)?GLOMERS_(\\w+?)(?:_\\d+_)?";

  /** Our variables that set no property. */
  public static final List<String> PLAIN_VARIABLES =
      List.of("GLOMERS_PARTS", "GLOMERS_PASS_ENV", "GLOMERS_HOST");

  /** A shorter value, such as {@code 1} or {@code true}, occurs in many texts by coincidence. */
  private static final int MIN_DISTINCTIVE_LENGTH = 8;

  /** The lines of all {@code .env} files that this process has read. */
  private static final Set<Map.Entry<String, String>> ENV_FILE_LINES =
      ConcurrentHashMap.newKeySet();

  private Secrets() {}

  /** Makes the values of a {@code .env} file known as secrets, until the process ends. */
  public static void addEnvFile(Map<String, String> lines) {
    ENV_FILE_LINES.addAll(Map.copyOf(lines).entrySet());
  }

  /** Returns whether a property or a variable is one of our own settings, and so is no secret. */
  public static boolean isOwnSetting(String name) {
    Matcher setting = Pattern.compile(SETTING).matcher(toVariableName(name));
    if (!setting.matches()) {
      return false;
    }
    return PLAIN_VARIABLES.contains(setting.group())
        || Shipped.properties().map(Secrets::toVariableName).anyMatch(setting.group(1)::equals);
  }

  /** Returns what we may write as the value of a variable, or of the property that it sets. */
  public static String concealVariable(String name, String value) {
    return value.isEmpty() || isOwnSetting(name) ? value : "${" + toVariableName(name) + "}";
  }

  /**
   * Replaces each secret within a text, and each element of a secret list, unless it is too short
   * to be recognized.
   */
  public static String concealIn(String text) {
    return conceal(text, MIN_DISTINCTIVE_LENGTH, Secrets::withElements);
  }

  /**
   * Replaces each whole secret within a text, even a short secret if it is the whole text. This
   * suits an error message, which quotes only whole values, and whose words may be in any list.
   */
  public static String concealWhole(String text) {
    return conceal(text, Math.min(text.length(), MIN_DISTINCTIVE_LENGTH), Stream::of);
  }

  private static String conceal(
      String text, int minLength, Function<String, Stream<String>> toParts) {
    if (text.length() < minLength) {
      return text;
    }
    // One value may contain another, so the longest is replaced first.
    List<Map.Entry<String, String>> found =
        variables()
            .flatMap(
                each -> toParts.apply(each.getValue()).map(part -> Map.entry(each.getKey(), part)))
            .filter(each -> each.getValue().length() >= minLength && text.contains(each.getValue()))
            // A variable such as PWD or HOME would otherwise replace the beginning of a path.
            .filter(
                each ->
                    !each.getValue().startsWith("/") || !new File(each.getValue()).isDirectory())
            .sorted(Comparator.comparingInt(each -> -each.getValue().length()))
            .toList();
    String concealed = text;
    for (Map.Entry<String, String> variable : found) {
      String value = variable.getValue();
      concealed = concealed.replace(value, concealVariable(variable.getKey(), value));
    }
    return concealed;
  }

  private static Stream<Map.Entry<String, String>> variables() {
    return Stream.concat(System.getenv().entrySet().stream(), ENV_FILE_LINES.stream());
  }

  /** Returns the secrets that set a property, or an element or a key below it. */
  public static Stream<String> valuesFor(String property) {
    // A list is declared as name[*], and a map as name.*.
    String name = toVariableName(property.replaceFirst("[.\\[]\\*.*", ""));
    if (isOwnSetting(name)) {
      return Stream.empty();
    }
    return variables()
        .filter(each -> toVariableName(each.getKey()).matches("(_\\w+_)?" + name + "(_\\w*)?"))
        .map(Map.Entry::getValue);
  }

  /** Returns a secret, and each of its elements in case a property reads it as a list. */
  public static Stream<String> withElements(String secret) {
    if (!secret.contains(",")) {
      return Stream.of(secret);
    }
    Stream<String> elements = Stream.of(StringUtil.split(secret)).map(String::strip);
    return Stream.concat(Stream.of(secret), elements);
  }

  /** Converts a name such as {@code glomers.data-dir} to the form {@code GLOMERS_DATA_DIR}. */
  public static String toVariableName(String name) {
    return StringUtil.replaceNonAlphanumericByUnderscores(name).toUpperCase(Locale.ROOT);
  }
}
