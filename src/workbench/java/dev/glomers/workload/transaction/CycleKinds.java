package dev.glomers.workload.transaction;

import dev.glomers.workload.AnomalyKind;
import java.util.Set;

/**
 * The three kinds of anomalies for one shape of dependency cycle.
 *
 * @param plain the kind of a cycle that has only ww, wr and rw edges
 * @param process the kind of a cycle that also has a session edge
 * @param realtime the kind of a cycle that also has a real-time edge
 */
record CycleKinds(AnomalyKind plain, AnomalyKind process, AnomalyKind realtime) {
  /** Returns the kind of a cycle of this shape whose edges have the given types. */
  AnomalyKind through(Set<Edge.Type> types) {
    if (types.contains(Edge.Type.REAL_TIME)) {
      return realtime;
    }
    return types.contains(Edge.Type.SESSION) ? process : plain;
  }
}
