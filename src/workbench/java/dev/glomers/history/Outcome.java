package dev.glomers.history;

/** The three ways in which a client's operation can end, named as in Jepsen. */
public enum Outcome {
  /** The operation took effect. */
  OK,
  /** The operation did not take effect and never will. */
  FAIL,
  /** The outcome is unknown: the operation may have taken effect, may do so later, or never. */
  INFO
}
