package dev.glomers.session.project;

import dev.glomers.part.Part;
import dev.glomers.session.course.Course;
import dev.glomers.session.course.Lesson;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.error.UserError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * A learner's project as one check finds it. It knows the program of each part, which is the first
 * of these that exists:
 *
 * <ol>
 *   <li>the program that a key of the {@link ProjectFile} names, or that {@link Discovery} has
 *       found;
 *   <li>the program of the nearest earlier part of the same challenge, because a learner begins
 *       each part with the previous solution;
 *   <li>after {@link #probe}, the program of the nearest later part of the same challenge.
 * </ol>
 */
public final class Project {
  private static final String HOW_TO_BEGIN =
      "Start a project with glomers init quarkus (or go, rust, java, python), or name your program with"
          + " --go, --cargo or --bin.";

  private static final String HOW_TO_NAME =
      "%s looks like part of a node, but Glomers cannot tell how to build and start it. Create the file %s with the two lines"
          + " \"build=<your build command>\" and \"bin=<the executable that you pass to Maelstrom>\".";

  private final ProjectSources sources;
  private final ProgramSearch search;
  private final List<UserProgram> nodes;
  private final Discovery discovery;
  private SourceHashes hashes;
  private boolean hasProbed;

  private Project(Path root, Optional<UserProgram> named, Consumer<String> notices)
      throws IOException {
    ProjectFile file = ProjectFile.read(root);
    sources = ProjectSources.scan(root, file.programs());
    search = ProgramSearch.run(root, sources);
    nodes = named.map(List::of).orElse(search.nodes());
    discovery = new Discovery(file, nodes, notices);
    discovery.addByPaths();
    hashes = new SourceHashes(sources, discovery.file().programs());
  }

  /**
   * Reads a project, and adds the programs whose paths name a part. This runs no program.
   *
   * @param named the only program to consider, or empty to search the project
   * @throws UserError if the project's file is invalid, or if the directory has no node at all
   */
  public static Project open(Path root, Optional<UserProgram> named, Consumer<String> notices)
      throws IOException {
    Project project = new Project(root, named, notices);
    if (project.hasNoAssignment() && project.nodes.isEmpty()) {
      List<String> sentences = new ArrayList<>(List.of("found no node in " + root + "."));
      sentences.addAll(project.describeSkippedPrograms());
      Optional<Path> evidence = project.search.findFileWithProtocol();
      // A problem, such as a missing build tool, has named the cure already.
      if (project.search.problems().isEmpty()) {
        sentences.add(
            evidence
                .map(file -> HOW_TO_NAME.formatted(root.relativize(file), ProjectFile.NAME))
                .orElse(HOW_TO_BEGIN));
      }
      throw new UserError(String.join(" ", sentences));
    }
    return project;
  }

  private boolean hasNoAssignment() {
    return discovery.file().programs().isEmpty();
  }

  /** Looks for the programs of the open parts by running nodes. Only the first call does so. */
  public void probe(Discovery.Prober prober) throws IOException {
    if (!hasProbed) {
      hasProbed = true;
      discovery.addByProbes(prober);
      hashes = new SourceHashes(sources, discovery.file().programs());
    }
  }

  /** Returns the project's only node if no part has a program. A test of it will show why. */
  public Optional<ProgramSettings> unassignedNode() {
    return hasNoAssignment() && nodes.size() == 1
        ? Optional.of(ProgramSettings.of(discovery.file().root(), nodes.get(0)))
        : Optional.empty();
  }

  public Optional<ProgramSettings> programOf(Part part) {
    List<String> donors = new ArrayList<>(List.of(part.name()));
    Course.lessonOf(part).ifPresent(lesson -> donors.addAll(neighborsOf(lesson)));
    return donors.stream()
        .flatMap(donor -> discovery.file().settingsOf(part.name(), donor).stream())
        .findFirst();
  }

  /** Returns the numbers of the parts whose program a part may borrow, best first. */
  private List<String> neighborsOf(Lesson lesson) {
    List<String> numbers =
        Course.lessonsOf(lesson.challenge()).stream().map(Lesson::number).toList();
    int position = numbers.indexOf(lesson.number());
    List<String> neighbors = new ArrayList<>();
    for (int earlier = position - 1; earlier >= 0; earlier--) {
      neighbors.add(numbers.get(earlier));
    }
    if (hasProbed) {
      neighbors.addAll(numbers.subList(position + 1, numbers.size()));
    }
    return neighbors;
  }

  /** Returns a hash of the files from which a program may be built; see {@link SourceHashes}. */
  public String sourcesHash(ProgramSettings program) {
    return hashes.hashOf(program);
  }

  /** Looks at the files again, and returns whether a program's {@link #sourcesHash} has changed. */
  public boolean hasChanged(ProgramSettings program) throws IOException {
    ProjectFile file = discovery.file();
    ProjectSources now = ProjectSources.scan(file.root(), file.programs());
    return !new SourceHashes(now, file.programs()).hashOf(program).equals(sourcesHash(program));
  }

  /** Returns sentences about the programs that were not considered for any part. */
  public List<String> describeSkippedPrograms() {
    List<String> sentences = new ArrayList<>();
    search
        .problems()
        .forEach(problem -> sentences.add("Some programs are unknown: " + problem + "."));
    String tools =
        search.tools().stream()
            .filter(tool -> !discovery.isInUse(tool))
            .map(UserProgram::name)
            .collect(Collectors.joining(", "));
    if (!tools.isEmpty()) {
      sentences.add(
          "These programs were not run, because their source shows nothing of Maelstrom's protocol: "
              + tools
              + ".");
    }
    return sentences;
  }
}
