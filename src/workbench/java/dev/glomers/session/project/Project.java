package dev.glomers.session.project;

import dev.glomers.part.Part;
import dev.glomers.session.course.Course;
import dev.glomers.session.course.Lesson;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.error.UserError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A learner's project as one check finds it. It knows the program of each part, which is the first
 * of these that exists:
 *
 * <ol>
 *   <li>the program that a key of the {@link ProjectFile} names, or that {@link Discovery} has
 *       guessed;
 *   <li>the program of the nearest earlier part of the same challenge, because a learner begins
 *       each part with the previous solution;
 *   <li>after the probes, the program of the nearest later part of the same challenge.
 * </ol>
 */
public final class Project {
  private static final String HOW_TO_BEGIN =
      "Name your program in glomers.properties or with --go, --cargo or --bin. To start a new project,"
          + " run glomers init quarkus (or go, rust, java, python).";

  private static final String HOW_TO_NAME =
      "%s looks like part of a node, but Glomers cannot tell how to build and start it. Create the file %s with the two lines"
          + " \"build=<your build command>\" and \"bin=<the executable that you pass to Maelstrom>\".";

  private final ProgramSearch search;
  private final Discovery discovery;
  private final SourceHashes hashes;
  private final boolean hasProbed;
  private final ProjectFile usersKeys;

  /** The user's keys, followed by the guesses. */
  private final ProjectFile file;

  private final ProjectFile fileOnDisk;

  /**
   * Reads a project, guesses the programs of its open parts, and writes the project's file unless
   * that is the user's.
   *
   * @param named the only program to consider, or empty to search the project
   * @param mustProbe whether to probe even if the user's keys name some programs
   * @throws UserError if the project's file is invalid, or if the directory has no node at all
   */
  public Project(
      Path root,
      Optional<UserProgram> named,
      boolean mustProbe,
      Discovery.Prober prober,
      Consumer<String> notices)
      throws IOException {
    ProjectFile found = ProjectFile.read(root);
    usersKeys = found.withoutGuesses();
    ProjectSources sources = ProjectSources.scan(root, usersKeys.programs());
    search = ProgramSearch.run(root, sources);
    List<UserProgram> nodes = named.map(List::of).orElse(search.nodes());
    discovery = new Discovery(usersKeys, nodes);
    hasProbed = mustProbe || !isConfigured();
    if (hasProbed) {
      discovery.probe(prober);
    }
    List<String> guesses = new ArrayList<>();
    for (Map.Entry<String, UserProgram> guess : discovery.guesses().entrySet()) {
      guesses.addAll(usersKeys.toLines(guess.getKey(), guess.getValue()));
    }
    file = usersKeys.with(guesses);
    fileOnDisk = found.isGenerated() ? file : found;
    hashes = new SourceHashes(sources, file.programs());
    boolean needsFile = !guesses.isEmpty() || ProjectFile.existsIn(root);
    boolean hasSaved =
        needsFile
            && found.isGenerated()
            && withUnusedPrograms().save(/* isGuess= */ named.isEmpty());
    if (file.programs().isEmpty() && nodes.isEmpty()) {
      if (!search.tools().isEmpty()) {
        notices.accept(String.join("\n", describeUnusedPrograms()));
      }
      throw new UserError("found no node in %s. %s".formatted(root, adviceWithoutNode()));
    } else if (!guesses.isEmpty() && !found.isGenerated()) {
      notices.accept(
          "beyond %s, guessing %s".formatted(ProjectFile.NAME, String.join(", ", guesses)));
    } else if (!guesses.isEmpty() && hasSaved) {
      notices.accept(
          "found programs for %s, and recorded them in %s, which you may edit"
              .formatted(String.join(", ", discovery.guesses().keySet()), ProjectFile.NAME));
    }
  }

  private ProjectFile withUnusedPrograms() {
    return file.with(describeUnusedPrograms().stream().map(line -> "# " + line.strip()).toList());
  }

  private String adviceWithoutNode() {
    if (!problems().isEmpty()) {
      return String.join(" ", problems()); // A problem, such as a missing tool, names its cure.
    }
    return search
        .findNodeInOtherLanguage()
        .map(path -> HOW_TO_NAME.formatted(file.root().relativize(path), ProjectFile.NAME))
        .orElse(HOW_TO_BEGIN);
  }

  /** Returns whether a key of the user names any program. */
  public boolean isConfigured() {
    return !usersKeys.programs().isEmpty();
  }

  public Optional<ProgramSettings> programOf(Part part) {
    List<String> donors = new ArrayList<>(List.of(part.name()));
    Course.lessonOf(part).ifPresent(lesson -> donors.addAll(neighborsOf(lesson)));
    return donors.stream()
        .flatMap(donor -> file.settingsOf(part.name(), donor).stream())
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
    ProjectSources now = ProjectSources.scan(file.root(), file.programs());
    return !new SourceHashes(now, file.programs()).hashOf(program).equals(sourcesHash(program));
  }

  /** Returns the reasons why the search may have missed programs. */
  public List<String> problems() {
    return search.problems().stream().map("Some programs are unknown: %s."::formatted).toList();
  }

  /**
   * Returns the other nodes for a part's challenge. Beside a user's key, only unused nodes count.
   */
  public List<UserProgram> alternativesTo(ProgramSettings tested, Lesson lesson) {
    return search.nodes().stream()
        .filter(node -> discovery.mayBeFor(node, lesson.challenge()) && !tested.starts(node))
        .filter(node -> !usersKeys.assigns(lesson.number()) || !isInUse(node))
        .sorted(Comparator.comparing(this::isInUse))
        .toList();
  }

  /** Returns the line that the user can append to the file to assign a program to a part. */
  public String lineThatSelects(String partNumber, UserProgram program) {
    return fileOnDisk.toOverridingLine(partNumber, program);
  }

  /** Lists the programs that no part uses, each as the line that selects it. */
  public List<String> describeUnusedPrograms() {
    List<String> lines = new ArrayList<>();
    listUnused("No part uses these nodes:", search.nodes(), lines);
    listUnused(
        "These programs were not run, because they may not be nodes:", search.tools(), lines);
    if (!lines.isEmpty()) {
      lines.add("Such a line at the end of %s selects its program.".formatted(ProjectFile.NAME));
      lines.add("Change the line's number if the program solves another part.");
    }
    return lines;
  }

  private void listUnused(String title, List<UserProgram> programs, List<String> lines) {
    List<UserProgram> unused = programs.stream().filter(program -> !isInUse(program)).toList();
    if (!unused.isEmpty()) {
      lines.add(title);
      unused.forEach(
          each -> lines.add("  " + lineThatSelects(discovery.suggestPart(each, file), each)));
    }
  }

  private boolean isInUse(UserProgram program) {
    return file.programs().stream().anyMatch(settings -> settings.starts(program));
  }
}
