package dev.glomers.workload;

import dev.glomers.history.History;

/** Decides, after a run has ended, whether the nodes kept the guarantees of a workload. */
public interface Checker {
  /** Returns the anomalies in the clients' history, with the figures that were measured from it. */
  Findings check(History history, EndState endState);
}
