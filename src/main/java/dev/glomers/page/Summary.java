package dev.glomers.page;

import dev.glomers.part.Figures;
import dev.glomers.part.Figures.Figure;
import dev.glomers.part.Part;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.cause.Causes;
import dev.glomers.simulation.cause.Transcript;
import dev.glomers.simulation.fault.FaultEffects;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What the page says of a whole run.
 *
 * @param official whether the part's limits apply
 */
record Summary(Part part, boolean official, Run run) {
  private static final int MOST_ANOMALIES = 500;

  private Figures limit() {
    return official ? part.limit() : Figures.NONE;
  }

  boolean passed() {
    return run.valid() && run.measured().overLimit(limit()).isEmpty();
  }

  String verdict() {
    return passed() ? "valid" : run.valid() ? "over the limit" : "invalid";
  }

  Map<String, Object> told(Transcript transcript) {
    Map<String, Object> told = new LinkedHashMap<>();
    told.put("verdict", verdict());
    told.put("sentences", sentences());
    told.put("causes", Causes.of(run, transcript, limit()));
    told.put("anomalies", run.anomalies().stream().limit(MOST_ANOMALIES).toList());
    run.history().orElseThrow().clues().stream()
        .filter(clue -> !run.valid() && clue.kind().equals(run.anomalies().get(0).kind()))
        .findFirst()
        .ifPresent(clue -> told.put("follow", Integer.toString(clue.first().invocation())));
    told.put("figures", figures());
    told.put("operations", run.operations());
    told.put("messages", run.serverMessages());
    told.put("counted", run.counted());
    told.put("effects", new FaultEffects().add(run.effects()).toString());
    return told;
  }

  private List<String> sentences() {
    int count = run.anomalies().size();
    List<String> all = new ArrayList<>();
    all.add(
        (count == 1 ? "One anomaly was" : (count == 0 ? "No" : count) + " anomalies were")
            + " found.");
    if (!run.valid() && run.passesMaelstrom()) {
      all.add("Maelstrom would pass this.");
    }
    run.maelstrom().sentences().forEach(each -> all.add(each + "."));
    if (official) {
      run.measured()
          .overLimit(part.limit())
          .forEach(each -> all.add("Over the official limit: " + each + "."));
      run.measured()
          .overGoal(part.goal())
          .forEach(each -> all.add("Our goal is missed: " + each + "."));
    } else {
      run.measured()
          .overUnappliedLimit(part.limit())
          .ifPresent(each -> all.add("The " + each + "."));
    }
    return all;
  }

  /** Of each figure its name, value, limit and goal. */
  private List<List<String>> figures() {
    Figures measured = run.measured();
    Figures limit = part.limit();
    Figures goal = part.goal();
    List<List<String>> figures = new ArrayList<>();
    for (Figure each : measured.values().keySet()) {
      figures.add(List.of(each.toString(), measured.text(each), limit.text(each), goal.text(each)));
    }
    return figures;
  }
}
