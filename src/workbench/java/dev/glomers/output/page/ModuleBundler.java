package dev.glomers.output.page;

import java.util.HashSet;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Joins a script and the ES modules that it imports into one script. The visualizer is a single
 * HTML file, so it cannot load modules by URL, and a bundler such as esbuild would make every build
 * depend on Node.js.
 *
 * <p>All modules lie in one directory. They may use only these two forms, at the start of a line:
 *
 * <pre>{@code
 * import { first, second } from "./other.js";
 * export function name() {}  // or: export const, export class
 * }</pre>
 */
final class ModuleBundler {
  private static final Pattern IMPORT =
      Pattern.compile("(?m)^import \\{([\\w\\s,]+)} from \"\\./(?:modules/)?([\\w-]+\\.js)\";");
  private static final Pattern EXPORT =
      Pattern.compile("(?m)^export (function|const|class) (\\w+)");
  private static final Pattern UNSUPPORTED = Pattern.compile("(?m)^(import|export)\\b.*");

  private final UnaryOperator<String> readModule;
  private final StringBuilder definitions = new StringBuilder();
  private final Set<String> started = new HashSet<>();
  private final Set<String> finished = new HashSet<>();

  private ModuleBundler(UnaryOperator<String> readModule) {
    this.readModule = readModule;
  }

  /**
   * Returns a script in strict mode that runs each imported module once, in a scope of its own, and
   * then runs the given script.
   *
   * @param readModule returns the source code of the module with a given file name
   * @throws IllegalArgumentException if the modules form a cycle or use unsupported syntax
   */
  static String bundle(String script, UnaryOperator<String> readModule) {
    ModuleBundler bundler = new ModuleBundler(readModule);
    String linked = bundler.resolveImports(script);
    rejectUnsupportedSyntax(linked);
    return "\"use strict\";\nconst modules = {};\n" + bundler.definitions + linked;
  }

  private String resolveImports(String source) {
    return IMPORT
        .matcher(source)
        .replaceAll(
            match -> {
              define(match.group(2));
              return Matcher.quoteReplacement(
                  "const {%s} = modules[\"%s\"];".formatted(match.group(1), match.group(2)));
            });
  }

  /** Appends the definition of a module, after those of the modules that it imports. */
  private void define(String fileName) {
    if (finished.contains(fileName)) {
      return;
    }
    if (!started.add(fileName)) {
      throw new IllegalArgumentException(fileName + " imports itself, directly or indirectly");
    }
    String source = resolveImports(readModule.apply(fileName));
    String exportedNames =
        EXPORT
            .matcher(source)
            .results()
            .map(match -> match.group(2))
            .collect(Collectors.joining(", "));
    String body = EXPORT.matcher(source).replaceAll("$1 $2");
    rejectUnsupportedSyntax(body);
    definitions.append(
        "modules[\"%s\"] = (() => {\n%s\nreturn { %s };\n})();\n"
            .formatted(fileName, body, exportedNames));
    finished.add(fileName);
  }

  private static void rejectUnsupportedSyntax(String source) {
    Matcher statement = UNSUPPORTED.matcher(source);
    if (statement.find()) {
      throw new IllegalArgumentException("cannot bundle this statement: " + statement.group());
    }
  }
}
