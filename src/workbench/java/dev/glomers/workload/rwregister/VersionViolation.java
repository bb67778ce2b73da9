package dev.glomers.workload.rwregister;

import static dev.glomers.workload.transaction.TransactionAnomalies.LOST_WRITE;
import static dev.glomers.workload.transaction.TransactionAnomalies.REUSED_VERSION;
import static dev.glomers.workload.transaction.TransactionAnomalies.UNSTABLE_VERSION;
import static dev.glomers.workload.transaction.TransactionAnomalies.VERSION_WENT_BACK;

import dev.glomers.history.Evidence;
import dev.glomers.history.Operation;
import dev.glomers.runtime.Inspectable;
import dev.glomers.runtime.Inspectable.Version;
import dev.glomers.workload.AnomalyKind;
import java.util.List;
import java.util.OptionalLong;

/**
 * Evidence that the versions which an {@link Inspectable} node exposed are inconsistent. It comes
 * from the nodes' state instead of the clients' history, so it refers to no operations.
 */
sealed interface VersionViolation extends Evidence {
  /** Returns the kind of the anomaly that this evidence proves. */
  AnomalyKind kind();

  int key();

  @Override
  default OptionalLong subjectKey() {
    return OptionalLong.of(key());
  }

  @Override
  default List<Operation> operations() {
    return List.of();
  }

  /** A node had no version of a key immediately after it acknowledged a write to that key. */
  record MissingAfterWrite(String node, int key, int value) implements VersionViolation {
    @Override
    public AnomalyKind kind() {
      return LOST_WRITE;
    }

    @Override
    public String summary() {
      return "%s acknowledged the write of %d to key %d, but then had no value for that key"
          .formatted(node, value, key);
    }

    @Override
    public OptionalLong subjectValue() {
      return OptionalLong.of(value);
    }
  }

  /** A node holds a value with another timestamp than the value had when it was first seen. */
  record UnstableTimestamp(String node, int key, Version firstSeen, Version current)
      implements VersionViolation {
    @Override
    public AnomalyKind kind() {
      return UNSTABLE_VERSION;
    }

    @Override
    public String summary() {
      return ("%s holds value %s of key %d with timestamp %s,"
              + " but that value was first seen with timestamp %s")
          .formatted(node, current.value(), key, current.timestamp(), firstSeen.timestamp());
    }
  }

  /** Two values of a key have the same timestamp, so the timestamps do not order them. */
  record ReusedTimestamp(int key, int firstValue, int secondValue, List<Long> timestamp)
      implements VersionViolation {
    @Override
    public AnomalyKind kind() {
      return REUSED_VERSION;
    }

    @Override
    public String summary() {
      return "the values %d and %d of key %d both have timestamp %s"
          .formatted(firstValue, secondValue, key, timestamp);
    }
  }

  /** A node replaced its version of a key by an older one, without having restarted. */
  record Regression(String node, int key, Version previous, Version current)
      implements VersionViolation {
    @Override
    public AnomalyKind kind() {
      return VERSION_WENT_BACK;
    }

    @Override
    public String summary() {
      return "%s replaced value %s of key %d (timestamp %s) with the older value %s (timestamp %s)"
          .formatted(
              node,
              previous.value(),
              key,
              previous.timestamp(),
              current.value(),
              current.timestamp());
    }
  }
}
