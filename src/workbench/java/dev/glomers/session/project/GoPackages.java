package dev.glomers.session.project;

import dev.glomers.support.files.FileSnapshot;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The Go packages of a project, as far as their text shows them. No {@code go} command runs. */
final class GoPackages {
  private static final Pattern MAIN_PACKAGE = Pattern.compile("\\bpackage\\s+main\\b");
  private static final Pattern MAIN_FUNCTION = Pattern.compile("\\bfunc\\s+main\\s*\\(\\s*\\)");
  private static final Pattern MODULE = Pattern.compile("(?m)^\\W?module\\s+\"?([^\\s\"]+)");

  /** Matches a line of an import declaration. Group 1 is the import path. */
  private static final Pattern IMPORT =
      Pattern.compile("(?m)^\\s*(?:import\\s*\\(?\\s*)?(?:[\\w.]+\\s+)?\"([^\"\\s]+)\"");

  /**
   * Matches a comment, a string or a rune. They share one pattern, because each can contain the
   * delimiters of the others. The groups repeat possessively, so that a long string cannot overflow
   * the stack.
   *
   * <p>In valid Go, no word directly follows a string, so a backquote before a word ends no string.
   * Two struct tags that each lack their closing backquote thus do not hide the code between them.
   */
  private static final Pattern COMMENT_OR_LITERAL =
      Pattern.compile(
          "//[^\\n]*|/\\*(?s:.*?)\\*/"
              + "|`[^`]*`(?!\\w)|\"(?:[^\"\\\\\\n]|\\\\.)*+\""
              + "|'(?:[^'\\\\\\n]|\\\\.)*+'");

  private final Map<Path, List<Path>> filesByDirectory = new TreeMap<>();
  private final Map<String, Path> directoriesByModule = new HashMap<>();

  GoPackages(List<Path> projectFiles) {
    for (Path file : projectFiles) {
      Path directory = file.resolveSibling("");
      if (file.toString().endsWith(".go") && !file.toString().endsWith("_test.go")) {
        filesByDirectory.computeIfAbsent(directory, unused -> new ArrayList<>()).add(file);
      } else if (file.endsWith("go.mod")) {
        Matcher module = MODULE.matcher(FileSnapshot.readStart(file));
        if (module.find()) {
          directoriesByModule.put(module.group(1), directory);
        }
      }
    }
  }

  /**
   * Returns the directories of the main packages. If several files of a directory have a main
   * function, each of these files is a program of its own, and is returned instead. The same holds
   * for a lone file outside a module, where Go builds no directory.
   */
  List<Path> programs() {
    List<Path> programs = new ArrayList<>();
    filesByDirectory.forEach(
        (directory, files) -> {
          List<Path> mainFiles = files.stream().filter(GoPackages::hasMainFunction).toList();
          boolean isPackage = mainFiles.size() == 1 && (files.size() > 1 || isInModule(directory));
          programs.addAll(isPackage ? List.of(directory) : mainFiles);
        });
    return programs;
  }

  static boolean isInModule(Path path) {
    Path parent = path.getParent();
    return Files.exists(path.resolve("go.mod")) || (parent != null && isInModule(parent));
  }

  private static boolean hasMainFunction(Path file) {
    String text = FileSnapshot.readStart(file);
    String code = COMMENT_OR_LITERAL.matcher(text).replaceAll(" ");
    // An unpaired backquote is a typo that can put main into a string. Such a program must still be
    // found, so that the user gets the compiler's error.
    boolean hasMainAndTypo = code.contains("`") && text.contains("\nfunc main()");
    return MAIN_PACKAGE.matcher(code).find()
        && (MAIN_FUNCTION.matcher(code).find() || hasMainAndTypo);
  }

  /** Returns the files of a program's own package. */
  List<Path> filesOf(Path program) {
    return filesByDirectory.getOrDefault(program, List.of(program));
  }

  /** Returns the files of a program, and of the project's packages on which it depends. */
  Set<Path> filesWithImports(Path program) {
    Set<Path> found = new HashSet<>();
    filesOf(program).forEach(file -> visit(file, found));
    return found;
  }

  private void visit(Path file, Set<Path> found) {
    if (found.add(file)) {
      for (MatchResult line : IMPORT.matcher(FileSnapshot.readStart(file)).results().toList()) {
        filesOfPackage(line.group(1)).forEach(imported -> visit(imported, found));
      }
    }
  }

  private List<Path> filesOfPackage(String importPath) {
    List<Path> files = new ArrayList<>();
    directoriesByModule.forEach(
        (module, directory) -> {
          if ((importPath + "/").startsWith(module + "/")) {
            Path imported = Path.of(directory + importPath.substring(module.length()));
            files.addAll(filesByDirectory.getOrDefault(imported, List.of()));
          }
        });
    return files;
  }
}
