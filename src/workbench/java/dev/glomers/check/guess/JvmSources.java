package dev.glomers.check.guess;

import dev.glomers.guest.jvm.JvmProgram;
import dev.glomers.support.files.FileSnapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Finds the programs among a project's Java and Kotlin files, and the files that each may use. */
final class JvmSources {
  private static final Pattern SOURCE_FILE = Pattern.compile(".*[.](java|kt)");

  private static final Pattern MAIN_METHOD =
      Pattern.compile("(?m)^[^/*\\n]*\\b(void|fun)\\s+main\\s*\\(");

  /** Matches a main method that needs no instance. */
  private static final Pattern STATIC_MAIN_METHOD =
      Pattern.compile("(?m)\\bstatic (\\w+ ){0,5}main\\b|@JvmStatic|^(\\w+ ){0,5}fun\\s+main\\b");

  private static final Pattern CALL_OF_MAIN = Pattern.compile("(?m)^[^/*\\n]*([.]main\\(|::main)");

  /** Matches the declaration of a type, or of a top-level function of Kotlin. */
  private static final Pattern DECLARATION =
      Pattern.compile(
          "(?m)(?:\\b(?:class|interface|object|record|enum) |^(?:\\w+ )*fun (?:<.*?> )?(?:\\w+[.])?)(\\w+)");

  private static final Pattern WORD = Pattern.compile("\\w+");

  private final Map<Path, String> texts = new LinkedHashMap<>();
  private final Map<String, List<Path>> filesByName = new HashMap<>();

  JvmSources(List<Path> files) {
    for (Path file : files) {
      if (SOURCE_FILE.matcher(file.toString()).matches()) {
        String text = FileSnapshot.readStart(file);
        texts.put(file, text);
        for (MatchResult name : DECLARATION.matcher(text).results().toList()) {
          filesByName.computeIfAbsent(name.group(1), unused -> new ArrayList<>()).add(file);
        }
      }
    }
    filesByName.remove("main");
  }

  /** Returns the files that begin a program, and that Maven or Gradle can build. */
  List<Path> programs() throws IOException {
    List<Path> programs = new ArrayList<>();
    for (Path file : texts.keySet()) {
      if (contains(file, MAIN_METHOD) && !isLibrary(file) && JvmProgram.at(file).isPresent()) {
        programs.add(file);
      }
    }
    return programs;
  }

  /** Java 25 can start an instance method, but one that another file calls is a library's loop. */
  private boolean isLibrary(Path file) {
    return !contains(file, STATIC_MAIN_METHOD)
        && texts.keySet().stream()
            .filter(other -> !other.equals(file) && contains(other, CALL_OF_MAIN))
            .anyMatch(caller -> filesUsedBy(caller).contains(file));
  }

  private boolean contains(Path file, Pattern pattern) {
    return pattern.matcher(texts.getOrDefault(file, "")).find();
  }

  /** Returns a program's file, and the files whose declarations it mentions, also indirectly. */
  List<Path> filesUsedBy(Path program) {
    List<Path> used = new ArrayList<>(List.of(program));
    for (int i = 0; i < used.size(); i++) {
      WORD.matcher(texts.getOrDefault(used.get(i), ""))
          .results()
          .flatMap(word -> filesByName.getOrDefault(word.group(), List.of()).stream())
          .filter(file -> !used.contains(file))
          .forEach(used::add);
    }
    return used;
  }
}
