package dev.glomers.guest;

import static java.util.function.Predicate.not;

import dev.glomers.support.error.UserError;
import dev.glomers.support.text.Notice;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Gives a child process the environment that the user gave to {@code glomers}. The launcher script
 * overrides {@code LC_ALL}, so that the JVM can open files whose names are not ASCII. A node or
 * Maelstrom must not inherit that override, because it changes how programs sort, format and decode
 * text.
 *
 * <p>A simulated module sees only the <em>passed</em> variables. Their values may be secrets, so
 * the description of a run records only their names, in the property {@link #PASSED_PROPERTY}.
 */
public final class UserEnvironment {
  /**
   * The variable in which the launcher saves the user's {@code LC_ALL}. It is empty if the user had
   * none, and otherwise holds {@link #SET} followed by the user's value, which may be empty too.
   */
  private static final String SAVED_LC_ALL = "DEV_GLOMERS_USER_LC_ALL";

  private static final String SET = "set:";

  /** The variable in which the user lists the variables to pass. */
  public static final String PASSED_VARIABLES = "GLOMERS_PASS_ENV";

  /** The property that lists the variables that a run has passed, and that its replay needs. */
  public static final String PASSED_PROPERTY = "pass-env";

  /** This variable is passed without being listed, because a real node's logger would read it. */
  private static final String RUST_LOG = "RUST_LOG";

  /** The value of {@link #PASSED_PROPERTY} in the test that this process runs. */
  private static volatile String recordedList = "";

  private UserEnvironment() {}

  /** Returns the names of the variables that simulated modules see. All of them are set. */
  public static List<String> passedToModules() {
    String listed = System.getenv().getOrDefault(PASSED_VARIABLES, "");
    List<String> names = namesIn(String.join(",", listed, recordedList, RUST_LOG));
    return names.stream().filter(System.getenv()::containsKey).sorted().toList();
  }

  /** Returns the properties that record the passed variables in the description of a run. */
  public static Map<String, String> describePassed() {
    String list = String.join(",", passedToModules());
    return list.isEmpty() ? Map.of() : Map.of(PASSED_PROPERTY, list);
  }

  /** Passes the variables that a test's properties record to the engines that start from now on. */
  public static void passAgain(Map<String, String> properties) {
    recordedList = properties.getOrDefault(PASSED_PROPERTY, "");
    requirePassed(properties);
  }

  /**
   * Throws a {@link UserError} if modules lack a variable that a test's properties record, because
   * a failure would then seem to be fixed. A missing {@code RUST_LOG} causes only a notice: it
   * differs from one terminal to the next, and few failures depend on it.
   */
  public static void requirePassed(Map<String, String> properties) {
    for (String name : namesIn(properties.getOrDefault(PASSED_PROPERTY, ""))) {
      if (!passedToModules().contains(name)) {
        String problem = "the original run passed the variable " + name + " to its nodes";
        UserError.throwUnless(
            name.equals(RUST_LOG), problem + "; set it, and list it in " + PASSED_VARIABLES);
        Notice.printOnce(problem + "; it is not set now, so this run may differ");
      }
    }
  }

  private static List<String> namesIn(String list) {
    return Stream.of(list.split("[,\\s]")).filter(not(String::isEmpty)).distinct().toList();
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
