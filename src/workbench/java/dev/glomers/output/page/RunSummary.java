package dev.glomers.output.page;

import dev.glomers.explanation.Explainer;
import dev.glomers.explanation.recording.Transcript;
import dev.glomers.history.Anomaly;
import dev.glomers.history.MaelstromVerdict;
import dev.glomers.output.diagram.SequenceDiagram;
import dev.glomers.part.Figures;
import dev.glomers.part.Figures.Figure;
import dev.glomers.part.Part;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.fault.FaultEffects;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The result of a finished run as the visualizer presents it: the verdict, the anomalies, the
 * diagram of a failure, and the measurements.
 *
 * @param official whether the run was the official test, so that the part's performance limits
 *     apply
 * @param goal the performance goals of the nodes; the user's own program has none
 * @param excuse the reason why the command does not judge the run, such as a busy machine
 */
record RunSummary(Part part, boolean official, Figures goal, Optional<String> excuse, Run run) {
  /** Returns whether the run has no anomaly and stays below the limits that apply to it. */
  boolean passed() {
    return run.valid() && run.measured().overLimit(applicableLimits()).isEmpty();
  }

  String verdict() {
    if (reasonForNoVerdict().isPresent()) {
      return "no verdict";
    }
    if (!run.valid()) {
      return "invalid";
    }
    if (!passed()) {
      return "over the limit";
    }
    return run.inconclusive() ? "inconclusive" : "valid";
  }

  private Optional<String> reasonForNoVerdict() {
    return excuse.or(() -> run.doubt().map("the simulator may be the cause, because "::concat));
  }

  /**
   * Returns the diagram of the run's failure, or empty if the run has passed.
   *
   * @param transcript the messages of the run
   */
  Optional<SequenceDiagram> drawFailure(Transcript transcript) {
    return Explainer.explain(run, transcript, applicableLimits())
        .map(explanation -> new SequenceDiagram(titleOf(part, run.seed()), explanation));
  }

  /** Names a run, as in {@code 3c-broadcast, seed 7}. */
  static String titleOf(Part part, long seed) {
    return part.name() + ", seed " + seed;
  }

  /**
   * Returns the summary as a mutable map, with the field names that the visualizer's scripts read.
   */
  Map<String, Object> toJsonFields() {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("verdict", verdict());
    reasonForNoVerdict().ifPresent(reason -> fields.put("excuse", reason));
    fields.put("official", official);
    fields.put("sentences", remarks());
    fields.put("anomalies", run.anomalies().stream().map(Anomaly::toStored).toList());
    operationToHighlight().ifPresent(operationId -> fields.put("follow", operationId));
    fields.put("figures", figureRows());
    fields.put("operations", run.operations());
    fields.put("messages", run.serverMessages());
    fields.put("counted", run.counted());
    FaultEffects effects = new FaultEffects().add(run.effects());
    fields.put("effects", run.serverMessages() > 0 ? effects.toString() : effects.describe());
    return fields;
  }

  private Figures applicableLimits() {
    return official ? part.limit() : Figures.NONE;
  }

  /**
   * Returns the ID of the earliest operation that is involved in the first anomaly. Returns empty
   * if the run is valid or the checker identified no such operation.
   */
  private Optional<String> operationToHighlight() {
    if (run.valid()) {
      return Optional.empty();
    }
    return run.anomalies().get(0).evidence().operations().stream()
        .map(operation -> operation.invocation())
        .min(Integer::compare)
        .map(String::valueOf);
  }

  /** Returns sentences about the number of anomalies, Maelstrom's verdict, and missed bounds. */
  private List<String> remarks() {
    List<String> remarks = new ArrayList<>();
    remarks.add(describeAnomalyCount());
    if (!run.valid() && run.passesMaelstrom()) {
      remarks.add(MaelstromVerdict.MISSES_ANOMALY + ".");
    }
    run.maelstrom().sentences().forEach(sentence -> remarks.add(sentence + "."));
    Figures measured = run.measured();
    if (official) {
      for (String violation : measured.overLimit(part.limit())) {
        remarks.add("The run exceeds an official limit: " + violation + ".");
      }
      for (String violation : measured.overGoal(goal)) {
        remarks.add("The run misses a goal of this project: " + violation + ".");
      }
    } else {
      measured
          .remarkOnUnenforcedLimits(part.limit())
          .ifPresent(remark -> remarks.add("The " + remark + "."));
    }
    return remarks;
  }

  private String describeAnomalyCount() {
    int count = countAnomalies();
    int listed = run.anomalies().size();
    String remark = count > listed ? ", of which " + listed + " are listed" : "";
    return switch (count) {
      case 0 -> "No anomalies were found.";
      case 1 -> "One anomaly was found.";
      default -> count + " anomalies were found" + remark + ".";
    };
  }

  /**
   * The checkers keep only the first few anomalies of each kind, but count all of them in a figure
   * with the kind's name. An anomaly that no checker found, such as a crash, has no figure.
   */
  private int countAnomalies() {
    Map<String, Integer> countByKind = new HashMap<>();
    run.anomalies().forEach(anomaly -> countByKind.merge(anomaly.kind(), 1, Integer::sum));
    countByKind.replaceAll(
        (kind, kept) -> Math.max(kept, run.figures().getOrDefault(kind, 0).intValue()));
    return countByKind.values().stream().mapToInt(Integer::intValue).sum();
  }

  /** Returns one row for each measured figure, with four cells: name, value, limit and goal. */
  private List<List<String>> figureRows() {
    Figures measured = run.measured();
    Figures limit = part.limit();
    List<List<String>> rows = new ArrayList<>();
    for (Figure figure : measured.values().keySet()) {
      rows.add(
          List.of(
              figure.toString(),
              measured.format(figure),
              limit.format(figure),
              goal.format(figure)));
    }
    return rows;
  }
}
