package dev.glomers.check.guess;

import dev.glomers.session.project.ProjectFiles;
import dev.glomers.support.files.FileSnapshot;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Estimates which files of a project a script imports, in any language. A script imports each
 * module or package whose name is a word of one of its import statements.
 */
final class ScriptImports {
  /** Matches an import statement from its keyword to the end of its line. */
  private static final Pattern IMPORT =
      Pattern.compile("(?m)(^\\s*(import|from|use|load)|[}*] from|\\brequire\\w*)\\b.*");

  /** The endings of modules and packages. ".*" stands for the importer's own extension, if any. */
  private static final List<String> ENDINGS =
      List.of(".*", "/index.*", ".py", "/__init__.py", ".rb", ".js", "/index.js");

  /** This bound keeps the search of a large repository linear in the number of its files. */
  private static final int MAX_FILES_OF_SCRIPT = 50;

  private final Map<String, List<Path>> filesByName;
  private final Map<Path, List<Path>> importsByFile = new HashMap<>();

  ScriptImports(List<Path> files) {
    filesByName = files.stream().collect(Collectors.groupingBy(ProjectFiles::nameOf));
  }

  /** Returns a script, and the files that it imports, also indirectly. */
  Set<Path> filesUsedBy(Path script) {
    Set<Path> used = new LinkedHashSet<>();
    List<Path> unread = new ArrayList<>(List.of(script));
    while (!unread.isEmpty() && used.size() < MAX_FILES_OF_SCRIPT) {
      Path file = unread.remove(unread.size() - 1);
      if (used.add(file)) {
        unread.addAll(importsByFile.computeIfAbsent(file, this::readImports));
      }
    }
    return used;
  }

  private List<Path> readImports(Path file) {
    String extension = ProjectFiles.nameOf(file).replaceFirst("^[^.]*$|^.*(?=[.])", "");
    return IMPORT
        .matcher(FileSnapshot.readStart(file))
        .results()
        .flatMap(statement -> Pattern.compile("[^\\w-]+").splitAsStream(statement.group()))
        .flatMap(word -> ENDINGS.stream().map(ending -> word + ending.replace(".*", extension)))
        .flatMap(name -> filesNamed(name, file))
        .distinct()
        .limit(MAX_FILES_OF_SCRIPT)
        .toList();
  }

  /** A file beside the importer hides all others of its name. */
  private Stream<Path> filesNamed(String name, Path importer) {
    Path sibling = importer.resolveSibling(name);
    return Files.isRegularFile(sibling)
        ? Stream.of(sibling)
        : filesByName.getOrDefault(ProjectFiles.nameOf(sibling), List.of()).stream()
            .filter(file -> file.endsWith(name));
  }
}
