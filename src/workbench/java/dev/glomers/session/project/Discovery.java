package dev.glomers.session.project;

import dev.glomers.session.course.Course;
import dev.glomers.session.course.Lesson;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.error.UserError;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Finds programs for the parts that a {@link ProjectFile} leaves open. It has two sources of
 * knowledge: a node's path, which needs no build, and a <em>probe</em>, which is a short run that
 * shows which requests the node answers.
 *
 * <p>Discovery never overrides a key, and it writes only to a {@linkplain ProjectFile#isGenerated
 * generated} file. To the owner of any other file, it suggests the lines.
 */
public final class Discovery {
  /** Runs a program to see which challenges it answers. */
  public interface Prober {
    /**
     * Returns those of some challenges that a program answers. A challenge is given by its number.
     *
     * @throws UserError if the program cannot be built or run
     */
    Set<String> probe(UserProgram program, List<String> challenges) throws IOException;
  }

  private final List<UserProgram> nodes;
  private final ProgramNames names;
  private final Consumer<String> notices;
  private ProjectFile file;

  /**
   * Begins with a file as it is on disk.
   *
   * @param nodes the programs that may be run
   * @param notices receives a sentence about each addition or suggestion
   */
  public Discovery(ProjectFile file, List<UserProgram> nodes, Consumer<String> notices) {
    this.file = file;
    this.nodes = nodes;
    this.notices = notices;
    names = new ProgramNames(file.root());
  }

  /** Returns the file with all additions so far. */
  public ProjectFile file() {
    return file;
  }

  /** Adds the nodes whose paths name a challenge. */
  public void addByPaths() throws IOException {
    Map<String, UserProgram> forOpenParts = new TreeMap<>();
    Map<String, UserProgram> moreSpecific = new TreeMap<>();
    for (String challenge : Course.challenges()) {
      List<Lesson> lessons = Course.lessonsOf(challenge);
      List<UserProgram> named =
          nodes.stream().filter(node -> names.namesChallenge(node, challenge)).toList();
      names
          .assign(lessons, named)
          .forEach(
              (part, node) -> {
                if (isOpen(part)) {
                  forOpenParts.put(part, node);
                } else if (!file.hasKeyFor(part)
                    && names.namesPart(node, lessons)
                    && !isInUse(node)) {
                  moreSpecific.put(part, node);
                }
              });
    }
    suggest(moreSpecific);
    if (file.isGenerated()) {
      record(forOpenParts);
    } else if (!forOpenParts.isEmpty()) {
      // A path says the same on every run, so the file need not remember it.
      notices.accept("by their paths, using " + String.join(", ", file.toLines(forOpenParts)));
      file = file.with(forOpenParts);
    }
  }

  /** Probes the nodes whose paths name no challenge, if a challenge's first part is still open. */
  public void addByProbes(Prober prober) throws IOException {
    List<String> open =
        Course.challenges().stream()
            .filter(challenge -> isOpen(Course.lessonsOf(challenge).get(0).number()))
            .toList();
    Map<String, List<UserProgram>> nodesByChallenge = new TreeMap<>();
    for (UserProgram node : nodes) {
      // A learner's only program often keeps the name of the first challenge.
      if (!open.isEmpty() && (nodes.size() == 1 || !names.namesAnyChallenge(node))) {
        for (String challenge : probeOrSkip(prober, node, open)) {
          nodesByChallenge.computeIfAbsent(challenge, unused -> new ArrayList<>()).add(node);
        }
      }
    }
    Map<String, UserProgram> found = new TreeMap<>();
    nodesByChallenge.forEach(
        (challenge, answering) ->
            found.putAll(names.assign(Course.lessonsOf(challenge), answering)));
    found.keySet().removeIf(part -> !isOpen(part));
    if (file.isGenerated()) {
      record(found);
    } else {
      suggest(found);
    }
  }

  /** One broken program must not hide the others. */
  private Set<String> probeOrSkip(Prober prober, UserProgram node, List<String> challenges)
      throws IOException {
    try {
      return prober.probe(node, challenges);
    } catch (UserError e) {
      notices.accept("cannot tell what %s answers: %s".formatted(node.name(), e.getMessage()));
      return Set.of();
    }
  }

  private boolean isOpen(String partNumber) {
    return file.settingsOf(partNumber).isEmpty();
  }

  /** Returns whether the file names a program for any part. */
  boolean isInUse(UserProgram node) {
    return file.programs().stream()
        .anyMatch(
            settings ->
                settings.source().equals(Optional.of(node.path()))
                    || settings
                        .program()
                        .map(used -> used.withArguments(List.of()))
                        .equals(Optional.of(node)));
  }

  private void record(Map<String, UserProgram> programs) throws IOException {
    if (!programs.isEmpty()) {
      file = file.with(programs);
      // The user or another check may have changed the file since this check has read it.
      ProjectFile onDisk = ProjectFile.read(file.root());
      Map<String, UserProgram> stillOpen = new TreeMap<>(programs);
      stillOpen.keySet().removeIf(part -> onDisk.settingsOf(part).isPresent());
      if (onDisk.isGenerated() && !stillOpen.isEmpty()) {
        onDisk.with(stillOpen).save();
      }
      notices.accept(
          "found programs for %s, and recorded them in %s, which you may edit"
              .formatted(String.join(", ", programs.keySet()), ProjectFile.NAME));
    }
  }

  private void suggest(Map<String, UserProgram> programs) {
    if (!programs.isEmpty()) {
      notices.accept(
          "found further programs; to use them, add these lines to %s: %s"
              .formatted(ProjectFile.NAME, String.join(", ", file.toLines(programs))));
    }
  }
}
