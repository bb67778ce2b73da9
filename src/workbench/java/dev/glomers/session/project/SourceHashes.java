package dev.glomers.session.project;

import dev.glomers.spec.UserProgram;
import dev.glomers.support.text.Sha256;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Estimates without a build whether a program has changed. The hash of a program covers its
 * settings and the project's files, except the files that belong to another program alone.
 */
public final class SourceHashes {
  private final ProjectSources sources;
  private final List<OwnFiles> filesOfAllPrograms;
  private final Map<ProgramSettings, String> hashesByProgram = new HashMap<>();
  private final Map<Path, Optional<String>> hashesByFile = new HashMap<>();

  /**
   * The files of one program that no other program compiles.
   *
   * @param path the program's file or directory, as an absolute path
   */
  private record OwnFiles(Path path, UserProgram.Kind kind) {
    static OwnFiles of(ProgramSettings settings) {
      UserProgram program = settings.program().orElseThrow();
      Path path = settings.source().orElse(program.path());
      return new OwnFiles(path.toAbsolutePath().normalize(), program.kind());
    }

    boolean contains(Path file) {
      // Go cannot import a main package, but it can import the packages in its subdirectories.
      boolean isOfMainPackage =
          kind == UserProgram.Kind.GO
              && path.equals(file.getParent())
              && file.toString().endsWith(".go");
      return isOfMainPackage || path.equals(file);
    }
  }

  public SourceHashes(ProjectSources sources, List<ProgramSettings> allPrograms) {
    this.sources = sources;
    filesOfAllPrograms = allPrograms.stream().map(OwnFiles::of).distinct().toList();
  }

  public String hashOf(ProgramSettings program) {
    return hashesByProgram.computeIfAbsent(program, this::computeHash);
  }

  private String computeHash(ProgramSettings program) {
    OwnFiles own = OwnFiles.of(program);
    // A script can import another program's script, which a Go or Rust program cannot.
    String script = own.kind() == UserProgram.Kind.FILE ? ProjectSources.readStart(own.path()) : "";
    StringBuilder summary = new StringBuilder(program.describeValues());
    for (Path file : sources.files()) {
      boolean isShared = filesOfAllPrograms.stream().noneMatch(other -> other.contains(file));
      boolean mayBeImported =
          script.contains(ProjectSources.nameOf(file).replaceFirst("[.]\\w+$", ""));
      if (!file.endsWith(ProjectFile.NAME) && (own.contains(file) || isShared || mayBeImported)) {
        hashesByFile
            .computeIfAbsent(file, sources::hashOf)
            .ifPresent(hash -> summary.append(program.root().relativize(file)).append(hash));
      }
    }
    return Sha256.of(summary.toString());
  }
}
