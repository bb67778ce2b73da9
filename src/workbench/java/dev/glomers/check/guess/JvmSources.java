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

  /** Returns the files that have a {@code main} method, and that Maven or Gradle can build. */
  List<Path> programs() throws IOException {
    List<Path> programs = new ArrayList<>();
    for (Map.Entry<Path, String> file : texts.entrySet()) {
      if (MAIN_METHOD.matcher(file.getValue()).find() && JvmProgram.at(file.getKey()).isPresent()) {
        programs.add(file.getKey());
      }
    }
    return programs;
  }

  /** Returns a program's file, and the files whose declarations it mentions, also indirectly. */
  List<Path> filesUsedBy(Path program) {
    List<Path> used = new ArrayList<>(List.of(program));
    for (int i = 0; i < used.size(); i++) {
      for (MatchResult word :
          WORD.matcher(texts.getOrDefault(used.get(i), "")).results().toList()) {
        for (Path file : filesByName.getOrDefault(word.group(), List.of())) {
          if (!used.contains(file)) {
            used.add(file);
          }
        }
      }
    }
    return used;
  }
}
