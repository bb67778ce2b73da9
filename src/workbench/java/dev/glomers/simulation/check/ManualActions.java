package dev.glomers.simulation.check;

/** What a user has done to a run by hand so far. The checks make allowances for it. */
public interface ManualActions {
  /**
   * Returns whether the user has intervened in any way, so that Maelstrom would run differently.
   */
  boolean appliedAny();

  /** Returns whether the user has injected or ended a fault. */
  boolean injectedFaults();

  /** Returns whether the user has sent raw JSON requests, whose writes no checker can know of. */
  boolean sentRawRequests();
}
