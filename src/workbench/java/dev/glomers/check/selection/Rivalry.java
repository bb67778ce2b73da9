package dev.glomers.check.selection;

import dev.glomers.check.ladder.PartResult;
import dev.glomers.check.ladder.PartResult.Undecided;
import dev.glomers.check.selection.PartStatus.Origin;
import dev.glomers.output.terminal.Layout;
import dev.glomers.part.Part;
import dev.glomers.session.course.Course;
import dev.glomers.session.project.ProgramSettings;
import dev.glomers.session.project.ProjectFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps a guess from deciding a verdict. It tests the <em>rivals</em> of a part's guessed program,
 * which are the other programs that the user may mean. If all agree, their verdict stands.
 * Otherwise the part has no verdict, and the user gets a line for each program.
 */
final class Rivalry {
  interface Tests {
    PartResult run(ProgramSettings rival) throws IOException;
  }

  private final Part part;
  private final Assignment assignment;
  private final PartResult resultOfGuess;

  /** The results of the guessed program, which comes first, and of its rivals. */
  private final Map<ProgramSettings, PartResult> results = new LinkedHashMap<>();

  Rivalry(Part part, Assignment assignment, PartResult resultOfGuess) {
    this.part = part;
    this.assignment = assignment;
    this.resultOfGuess = resultOfGuess;
  }

  /** Tests all rivals. The probe of a rival may change the assignment. */
  void testRivals(Tests tests) throws IOException {
    results.put(assignment.programOf(part).orElseThrow(), resultOfGuess);
    for (ProgramSettings rival : findRivals()) {
      PartResult result = tests.run(rival);
      if (!agreesWithGuess(result)) {
        // A probe is slow, so it waits until it matters.
        assignment.project().orElseThrow().verifyRival(rival);
      }
      if (findRivals().contains(rival)) {
        results.put(rival, result);
      }
    }
  }

  private List<ProgramSettings> findRivals() {
    boolean isSolved = resultOfGuess.verdict().allowsProgress();
    return Course.lessonOf(part)
        .flatMap(lesson -> assignment.project().map(each -> each.rivalsOf(lesson, isSolved)))
        .orElse(List.of());
  }

  private boolean agreesWithGuess(PartResult result) {
    return result.verdict().exitStatus() == resultOfGuess.verdict().exitStatus();
  }

  /** Returns the status of the part, given the origin of the guessed program's result. */
  PartStatus toStatus(Origin origin) {
    boolean agree = results.values().stream().allMatch(this::agreesWithGuess);
    if (results.size() == 1 || (agree && resultOfGuess.verdict().allowsProgress())) {
      return PartStatus.of(part, assignment, resultOfGuess, origin);
    }
    Map.Entry<ProgramSettings, PartResult> unsolved =
        results.entrySet().stream()
            .filter(entry -> !entry.getValue().verdict().allowsProgress())
            .findFirst()
            .orElseThrow();
    return new PartStatus(
        part,
        PartStatus.nameOf(part, unsolved.getKey()),
        /* isBean= */ false,
        agree ? resultOfGuess : new Undecided(unsolved.getValue()),
        Origin.THIS_CHECK,
        describeChoices());
  }

  private List<String> describeChoices() {
    String introduction =
        "Each of these programs may be meant for %s. To choose one, add its line to the end of %s:"
            .formatted(part, ProjectFile.NAME);
    List<String> lines = new ArrayList<>(Layout.current().paragraph("", introduction));
    results.forEach(
        (program, result) -> {
          String outcome =
              switch (result.verdict()) {
                case PASSED, INCONCLUSIVE -> "passes";
                case FAILED -> "fails";
                case NO_VERDICT -> "could not be tested";
              };
          lines.add("  # This program %s:".formatted(outcome));
          lines.add("  " + assignment.project().orElseThrow().lineThatSelects(part, program));
        });
    return lines;
  }
}
