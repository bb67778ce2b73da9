package dev.glomers.session.check;

import dev.glomers.output.terminal.Progress;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.session.TestRunner;
import dev.glomers.session.WorkloadDetector;
import dev.glomers.session.course.Course;
import dev.glomers.session.course.Lesson;
import dev.glomers.session.project.ProgramFinder;
import dev.glomers.session.project.ProgramNames;
import dev.glomers.session.project.ProjectFile;
import dev.glomers.session.project.ProjectSources;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.error.ErrorReport;
import dev.glomers.support.error.UserError;
import dev.glomers.support.text.Notice;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Works out which programs answer which challenges, and records them in the project's file.
 *
 * <p>A program's path usually names its challenge, which needs no build and works for a program
 * that is broken. Only for the challenges that no path names are programs built and probed.
 */
final class Discovery {
  private Discovery() {}

  /**
   * Writes the first file of a project.
   *
   * @param named the only program to consider, or null to search the project
   * @throws UserError if no program can be assigned to a part
   */
  static ProjectFile createFile(ProjectFile empty, @Nullable UserProgram named)
      throws IOException, InterruptedException, ExecutionException {
    List<UserProgram> candidates;
    if (named == null) {
      candidates = ProgramFinder.find(ProjectSources.scan(empty.root(), List.of()));
    } else {
      Nodes.build(named).close(); // A mistyped name must not end up in the file.
      candidates = List.of(named);
    }
    ProjectFile file = complete(empty, candidates);
    if (file.exists()) {
      return file;
    }
    UserError.throwUnless(
        candidates.size() == 1,
        "no program here answers a challenge: start a project with glomers init go (or rust,"
            + " java, python), or name your program with --go, --cargo or --bin");
    // The only program answers nothing yet, and its tests will show why.
    file = empty.add(Map.of("", candidates.get(0)));
    Notice.print(
        "recorded %s for all parts in %s, which you may edit"
            .formatted(candidates.get(0).shortName(), ProjectFile.NAME));
    return file;
  }

  /**
   * Looks for the programs of the challenges that have none, and returns the extended file. Returns
   * the same file if nothing was found.
   */
  static ProjectFile complete(ProjectFile file, List<UserProgram> candidates)
      throws IOException, InterruptedException, ExecutionException {
    Map<String, List<Lesson>> unassigned = new TreeMap<>();
    for (Lesson lesson : Course.lessons()) {
      if (file.programOf(partOf(lesson).name()).isEmpty()) {
        unassigned.computeIfAbsent(lesson.challenge(), unused -> new ArrayList<>()).add(lesson);
      }
    }
    Map<String, UserProgram> found = new TreeMap<>();
    findPrograms(unassigned, candidates)
        .forEach(
            (challenge, programs) ->
                found.putAll(
                    ProgramNames.assign(unassigned.getOrDefault(challenge, List.of()), programs)));
    if (found.isEmpty()) {
      return file;
    }
    ProjectFile extended = file.add(found);
    Notice.print(
        "found programs for %s, and recorded them in %s, which you may edit"
            .formatted(String.join(", ", found.keySet()), ProjectFile.NAME));
    return extended;
  }

  /** Returns the programs that answer each challenge. A challenge without any is absent. */
  private static Map<String, List<UserProgram>> findPrograms(
      Map<String, List<Lesson>> lessonsByChallenge, List<UserProgram> candidates)
      throws IOException, InterruptedException, ExecutionException {
    Map<String, List<UserProgram>> programs = new TreeMap<>();
    List<Part> unnamed = new ArrayList<>();
    for (String challenge : lessonsByChallenge.keySet()) {
      List<UserProgram> named =
          candidates.stream().filter(each -> ProgramNames.namesChallenge(each, challenge)).toList();
      if (named.isEmpty()) {
        unnamed.add(partOf(lessonsByChallenge.get(challenge).get(0)));
      } else {
        programs.put(challenge, named);
      }
    }
    for (UserProgram candidate : candidates) {
      // A learner's only program often keeps the name of the first challenge.
      if (!unnamed.isEmpty() && (candidates.size() == 1 || !namesAnyChallenge(candidate))) {
        for (Part part : probeOrSkip(candidate, unnamed)) {
          String challenge = Course.lessonOf(part).orElseThrow().challenge();
          programs.computeIfAbsent(challenge, unused -> new ArrayList<>()).add(candidate);
        }
      }
    }
    return programs;
  }

  private static boolean namesAnyChallenge(UserProgram program) {
    return Course.lessons().stream()
        .anyMatch(lesson -> ProgramNames.namesChallenge(program, lesson.challenge()));
  }

  /** One broken program must not hide the others. */
  private static List<Part> probeOrSkip(UserProgram program, List<Part> parts)
      throws IOException, InterruptedException {
    try {
      return probe(program, parts);
    } catch (UserError | ExecutionException e) {
      Notice.print(
          "cannot tell what %s answers: %s"
              .formatted(program.shortName(), ErrorReport.userMessage(e).orElse(e.toString())));
      return List.of();
    }
  }

  /** Returns those of some parts whose requests a program answers. */
  static List<Part> probe(UserProgram program, List<Part> parts)
      throws IOException, InterruptedException, ExecutionException {
    try (Nodes nodes = Nodes.build(program);
        Progress progress = Progress.start(program.shortName())) {
      progress.show("detecting its challenges");
      TestRunner runner = (test, seed, trace) -> nodes.run(parts.get(0), test, seed, trace);
      return WorkloadDetector.implementedParts(runner, parts);
    }
  }

  private static Part partOf(Lesson lesson) {
    return Parts.find().get(lesson.number());
  }
}
