package dev.glomers.support.text;

import io.smallrye.config.common.utils.StringUtil;
import java.util.Locale;

/**
 * Keeps secrets out of our files and our output. Any environment variable and any line of a {@code
 * .env} file counts as a secret, unless it is one of our own settings. We write a reference such as
 * <code>${MY_API_KEY}</code> in place of its value.
 */
public final class Secrets {
  /** Matches our own variables, with an optional profile. A user may declare other such names. */
  private static final String OWN_SETTING =
      "(_\\w+_)?GLOMERS_(CHALLENGE|SOLUTION|DURABILITY|DATA_DIR|DRAIN_TIMEOUT|PARTS|PASS_ENV|HOST"
          + "|(PART|GOSSIP|CONSENSUS|TEXTBOOK|KAFKA|TXN)_.*)";

  private Secrets() {}

  /** Returns whether a property or a variable is one of our own settings, and so is no secret. */
  public static boolean isOwnSetting(String name) {
    return toVariableName(name).matches(OWN_SETTING);
  }

  /** Returns what we may write as the value of a variable, or of the property that it sets. */
  public static String concealVariable(String name, String value) {
    return value.isEmpty() || isOwnSetting(name) ? value : "${" + toVariableName(name) + "}";
  }

  /** Converts a name such as {@code glomers.data-dir} to the form {@code GLOMERS_DATA_DIR}. */
  public static String toVariableName(String name) {
    return StringUtil.replaceNonAlphanumericByUnderscores(name).toUpperCase(Locale.ROOT);
  }
}
