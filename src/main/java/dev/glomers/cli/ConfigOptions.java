package dev.glomers.cli;

import dev.glomers.config.CommandLineProperties;
import dev.glomers.config.UserError;
import dev.glomers.output.report.TestText;
import dev.glomers.part.Parts;
import dev.glomers.part.Solution;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/**
 * The options {@code --parts} and {@code -D}, which change the configuration. Their values are
 * needed before Quarkus starts, so the static methods extract them by hand. The picocli options
 * exist only so that every command accepts them and shows them in its help.
 */
final class ConfigOptions {
  static final String PROPERTY_OPTION = "-D";

  @Option(
      names = Parts.DIRECTORY_OPTION,
      paramLabel = "<directory>",
      scope = ScopeType.INHERIT,
      description =
          "A directory that defines your own parts, in files named"
              + " application-<part>.properties. Default: the environment variable "
              + Parts.DIRECTORY_VARIABLE
              + ".")
  @Nullable String directory;

  @Option(
      names = PROPERTY_OPTION,
      paramLabel = "<name=value>",
      mapFallbackValue = "",
      scope = ScopeType.INHERIT,
      description =
          "Set a configuration property. The value overrides all files and environment variables.")
  @Nullable Map<String, String> properties;

  /** Returns the options that set this command's properties, each preceded by a space. */
  static String propertiesAsCommandLine() {
    StringBuilder options = new StringBuilder();
    CommandLineProperties.get()
        .forEach(
            (name, value) ->
                options.append(
                    name.equals(Solution.PROPERTY)
                        ? " " + SolutionOption.NAME + " " + TestText.shellQuote(value)
                        : " " + TestText.shellQuote(PROPERTY_OPTION + name + "=" + value)));
    return options.toString();
  }

  /** Removes {@code --parts} from the arguments. Returns its value, or null if it is absent. */
  static @Nullable String removeDirectory(List<String> arguments) {
    return removeOption(Parts.DIRECTORY_OPTION, arguments);
  }

  private static @Nullable String removeOption(String name, List<String> arguments) {
    for (int i = 0; i < arguments.size() && !arguments.get(i).equals("--"); i++) {
      if (arguments.get(i).startsWith(name + "=")) {
        return arguments.remove(i).substring(name.length() + 1);
      }
      if (arguments.get(i).equals(name) && i + 1 < arguments.size()) {
        arguments.remove(i);
        return arguments.remove(i);
      }
    }
    return null;
  }

  /**
   * Removes each {@code -D} and {@code --solution} from the arguments, and returns the properties
   * that they set.
   */
  static Map<String, String> removeProperties(List<String> arguments) {
    Map<String, String> properties = new HashMap<>();
    int separator = arguments.indexOf("--");
    Iterator<String> options =
        arguments.subList(0, separator < 0 ? arguments.size() : separator).iterator();
    while (options.hasNext()) {
      String option = options.next();
      if (option.startsWith(PROPERTY_OPTION)) {
        options.remove();
        String setting = option.substring(PROPERTY_OPTION.length());
        if (setting.isEmpty() && options.hasNext()) {
          setting = options.next();
          options.remove();
        }
        String[] nameAndValue = setting.split("=", 2);
        if (nameAndValue[0].isEmpty()) {
          throw new UserError("-D needs the name of a property, as in -Dname=value");
        }
        properties.put(nameAndValue[0], nameAndValue.length == 2 ? nameAndValue[1] : "");
      }
    }
    String solution = removeOption(SolutionOption.NAME, arguments);
    if (solution != null) {
      UserError.throwUnless(!solution.isEmpty(), "--solution needs a name, such as textbook");
      properties.put(Solution.PROPERTY, solution);
    }
    return properties;
  }
}
