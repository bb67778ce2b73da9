package dev.glomers.check.guess;

import dev.glomers.session.project.ProjectFiles;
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
   * the stack. A closing quote is optional, because only the start of a large file is read. If a
   * truncated string did not match, the search would start again at each escaped quote in it, which
   * takes quadratic time.
   *
   * <p>In valid Go, no word directly follows a string, so a backquote before a word ends no string.
   * Two struct tags that each lack their closing backquote thus do not hide the code between them.
   */
  private static final Pattern COMMENT_OR_LITERAL =
      Pattern.compile(
          "//[^\\n]*|/\\*(?s:.*?)\\*/"
              + "|`[^`]*`(?!\\w)|\"(?:[^\"\\\\\\n]|\\\\.)*+\"?"
              + "|'(?:[^'\\\\\\n]|\\\\.)*+'?");

  /** Matches a file that has {@code //go:build ignore} after nothing but comments and spaces. */
  private static final String IGNORED_FILE =
      "(?:\\s|//(?!go:build).*|/\\*(?s:.*?)\\*/)*+//go:build\\h+ignore\\h*\\R(?s:.*)";

  private final Map<Path, List<Path>> filesByDirectory = new TreeMap<>();
  private final Map<String, Path> directoriesByModule = new HashMap<>();
  private final List<Path> programs = new ArrayList<>();

  GoPackages(List<Path> projectFiles) {
    for (Path file : projectFiles) {
      Path directory = file.resolveSibling("");
      // Go builds no test into a program, and no file whose name begins with an underscore.
      if (ProjectFiles.nameOf(file).matches("[^_].*(?<!_test)\\.go")) {
        filesByDirectory.computeIfAbsent(directory, unused -> new ArrayList<>()).add(file);
      } else if (file.endsWith("go.mod")) {
        Matcher module = MODULE.matcher(FileSnapshot.readStart(file));
        if (module.find()) {
          directoriesByModule.put(module.group(1), directory);
        }
      }
    }
    filesByDirectory.forEach(this::addPrograms);
  }

  /**
   * Adds the programs of one directory. A directory with one main function is a program. If several
   * files have a main function, each of these files is a program of its own instead. A lone file
   * outside a module is a program of its own too, because Go builds no directory there.
   *
   * <p>A main file with {@code //go:build ignore}, such as a generator, must not separate the
   * package's own main file from its helpers. The ignored file then leaves the package, and stays a
   * program of its own. Without helpers, the files stay separate programs, because a file's name
   * may say which part it solves. No other build constraint is evaluated.
   */
  private void addPrograms(Path directory, List<Path> files) {
    List<Path> mains = files.stream().filter(GoPackages::hasMainFunction).toList();
    List<Path> ignored = mains.stream().filter(GoPackages::isIgnored).toList();
    boolean hasHelpers = files.stream().anyMatch(file -> !mains.contains(file) && isHelper(file));
    if (mains.size() - ignored.size() == 1 && hasHelpers && isInModule(directory)) {
      files.removeAll(ignored);
      programs.add(directory);
      programs.addAll(ignored);
    } else {
      boolean isPackage = mains.size() == 1 && (files.size() > 1 || isInModule(directory));
      programs.addAll(isPackage ? List.of(directory) : mains);
    }
  }

  /** Returns the directories of the main packages, and the files that are programs of their own. */
  List<Path> programs() {
    return List.copyOf(programs);
  }

  /** Returns whether a file adds a declaration to its package, unlike a {@code doc.go}. */
  private static boolean isHelper(Path file) {
    String code = COMMENT_OR_LITERAL.matcher(FileSnapshot.readStart(file)).replaceAll(" ");
    return code.matches("(?s).*\\b(func|type|var|const)\\b.*") && !isIgnored(file);
  }

  private static boolean isIgnored(Path file) {
    return FileSnapshot.readStart(file).matches(IGNORED_FILE);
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
