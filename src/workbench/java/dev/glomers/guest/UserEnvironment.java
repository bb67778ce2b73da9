package dev.glomers.guest;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives a child process the environment that the user gave to {@code glomers}. The launcher script
 * overrides {@code LC_ALL}, so that the JVM can open files whose names are not ASCII. A node or
 * Maelstrom must not inherit that override, because it changes how programs sort, format and decode
 * text.
 */
public final class UserEnvironment {
  /**
   * The variable in which the launcher saves the user's {@code LC_ALL}. It is empty if the user had
   * none, and otherwise holds {@link #SET} followed by the user's value, which may be empty too.
   */
  private static final String SAVED_LC_ALL = "DEV_GLOMERS_USER_LC_ALL";

  private static final String SET = "set:";

  /** Lists the variables that a simulated module sees. The engine's scripts read it too. */
  private static final String PASSED_VARIABLES = "GLOMERS_PASS_ENV";

  private UserEnvironment() {}

  /** Returns the variables that the user passes to simulated modules, as one text. */
  public static String passedToModules() {
    return Stream.of(System.getenv().getOrDefault(PASSED_VARIABLES, "").split(","))
        .filter(name -> System.getenv(name) != null)
        .map(name -> " " + name + "=" + System.getenv(name))
        .collect(Collectors.joining());
  }

  /** Undoes the launcher's override in the builder's environment, and returns the builder. */
  public static ProcessBuilder restore(ProcessBuilder builder) {
    Map<String, String> environment = builder.environment();
    String saved = environment.remove(SAVED_LC_ALL);
    if (saved == null) {
      return builder; // The JVM was started without the launcher.
    }
    if (saved.startsWith(SET)) {
      environment.put("LC_ALL", saved.substring(SET.length()));
    } else {
      environment.remove("LC_ALL");
    }
    return builder;
  }
}
