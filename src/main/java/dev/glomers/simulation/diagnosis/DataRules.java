package dev.glomers.simulation.diagnosis;

import dev.glomers.simulation.workload.Anomaly;
import java.util.Optional;

/** The rules that explain wrong data in one workload. */
public interface DataRules {
  /** Returns a mistake that the run proves and that accounts for an anomaly, if there is one. */
  Optional<Finding> findMistake(Anomaly anomaly);

  /** Says what was observed, for an anomaly whose cause the run does not prove. */
  default Finding describe(Anomaly anomaly) {
    return Symptoms.describe(anomaly);
  }
}
