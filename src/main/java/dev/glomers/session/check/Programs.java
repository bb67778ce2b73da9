package dev.glomers.session.check;

import dev.glomers.part.Part;
import dev.glomers.part.Solution;
import dev.glomers.session.project.ProgramFinder;
import dev.glomers.session.project.ProjectFile;
import dev.glomers.session.project.ProjectProgram;
import dev.glomers.session.project.ProjectSources;
import dev.glomers.spec.TestSpec;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.error.UserError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of each part: the programs of the project in the working directory, or else the one
 * program or solution that the command line names.
 */
final class Programs {
  private final @Nullable UserProgram named;
  private final boolean namesSolution;
  private final boolean areOfProject;
  private final ProjectSources sources;
  private final Map<ProjectProgram, String> sourcesHashes = new HashMap<>();
  private ProjectFile file;
  private boolean hasSearched;

  /**
   * Reads the project's file. If there is none, and the command line names no more than a program,
   * this constructor finds the programs and writes the file.
   *
   * @throws UserError if the directory has no program
   */
  Programs(TestSpec spec, boolean namesPart)
      throws IOException, InterruptedException, ExecutionException {
    named = spec.program();
    namesSolution = spec.properties().containsKey(Solution.PROPERTY);
    file = ProjectFile.find(Path.of("").toAbsolutePath());
    areOfProject = !namesSolution && (named == null || (!namesPart && !file.exists()));
    if (areOfProject && !file.exists()) {
      file = Discovery.createFile(file, named);
      hasSearched = true;
    }
    sources =
        areOfProject ? ProjectSources.scan(file.root(), file.programs()) : ProjectSources.none();
  }

  /** Returns false if the command line overrides the project's file. */
  boolean areOfProject() {
    return areOfProject;
  }

  Path root() {
    return file.root();
  }

  /** Returns the program of a part, or empty if there is none or if the nodes are a solution. */
  Optional<ProjectProgram> of(Part part) {
    return areOfProject
        ? file.programOf(part.name())
        : Optional.ofNullable(named).map(ProjectProgram::of);
  }

  boolean hasNodes(Part part) {
    return namesSolution || of(part).isPresent();
  }

  /** Returns the name by which the user knows the nodes of a part, which must exist. */
  String nameOfNodes(Part part) {
    return namesSolution ? part.challenge() : of(part).orElseThrow().name();
  }

  /** Returns a hash of the files from which a part's program may be built. */
  String sourcesHash(Part part) {
    return of(part)
        .map(program -> sourcesHashes.computeIfAbsent(program, each -> sources.hashFor(each, file)))
        .orElse("");
  }

  /** Looks for the programs of the challenges that have none, unless that has just been done. */
  void findMissing() throws IOException, InterruptedException, ExecutionException {
    if (!hasSearched) {
      hasSearched = true;
      file = Discovery.complete(file, ProgramFinder.find(sources));
      sourcesHashes.clear();
    }
  }
}
