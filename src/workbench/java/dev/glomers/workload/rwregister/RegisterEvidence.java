package dev.glomers.workload.rwregister;

import dev.glomers.history.Evidence;
import dev.glomers.history.Operation;
import dev.glomers.workload.transaction.Datatype;
import dev.glomers.workload.transaction.KeyAccess;
import dev.glomers.workload.transaction.Read;
import dev.glomers.workload.transaction.ReadEvidence;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The evidence records for the anomalies that show in a history of transactions on registers. */
final class RegisterEvidence {
  private RegisterEvidence() {}

  /** A read differs from its own transaction's previous read or write of the same key. */
  record InternalRead(Read read, KeyAccess previous) implements ReadEvidence {
    @Override
    public String summary() {
      return "%s, but the same transaction had just %s %s"
          .formatted(
              read, previous.isWrite() ? "written" : "read", Datatype.REGISTER.valueOf(previous));
    }

    @Override
    public OptionalLong subjectValue() {
      return previous.values().isEmpty() ? OptionalLong.empty() : OptionalLong.of(previous.value());
    }
  }

  /** A transaction saw one write of another transaction, but missed a second write of it. */
  record FracturedRead(Read read, int value, Operation writer) implements ReadEvidence.WithWriter {
    @Override
    public String summary() {
      return "%s, although the reader saw another write of %s's transaction that wrote the newer value %d"
          .formatted(read, writer.node(), value);
    }
  }

  /** A read returned an older version than a write that causally precedes the read. */
  record StaleRead(Read read, int value, Operation writer) implements ReadEvidence.WithWriter {
    @Override
    public String summary() {
      return writer.process() == read.operation().process()
          ? "%s, but the same client had already written the newer value %d".formatted(read, value)
          : "%s, but %s's write of the newer value %d causally precedes that read"
              .formatted(read, writer.node(), value);
    }
  }

  /**
   * The versions of a key have no order, because their writers read each other's values in a cycle.
   *
   * @param writers the transactions of the cycle. Each overwrote the value that it had read from
   *     the next one, and the last read from the first.
   */
  record CyclicVersions(int key, List<Operation> writers) implements Evidence {
    @Override
    public String summary() {
      return ("%d transactions form a cycle in which each read key %d from the next"
              + " and then overwrote it")
          .formatted(writers.size(), key);
    }

    @Override
    public OptionalLong subjectKey() {
      return OptionalLong.of(key);
    }

    @Override
    public List<Operation> operations() {
      return writers;
    }

    @Override
    public Map<Operation, Set<Long>> proof() {
      return writers.stream()
          .distinct()
          .collect(Collectors.toMap(writer -> writer, writer -> Set.of((long) key)));
    }
  }

  /**
   * Two nodes returned different values for one key at the end of the run.
   *
   * @param read the final read whose version seems to be the older one
   * @param otherWriter the transaction that wrote the value of {@code otherRead}, or null if none
   *     did
   * @param writer the same for {@code read}
   */
  record Diverged(
      Read read, Read otherRead, @Nullable Operation otherWriter, @Nullable Operation writer)
      implements ReadEvidence {
    @Override
    public String summary() {
      return "the final reads disagree: %s, but %s returned %s"
          .formatted(read, otherRead.operation().node(), otherRead.result());
    }

    @Override
    public List<Operation> operations() {
      return Evidence.distinct(read.operation(), otherWriter, otherRead.operation(), writer);
    }

    @Override
    public OptionalLong subjectValue() {
      return otherWriter == null
          ? OptionalLong.empty()
          : OptionalLong.of(otherRead.access().value());
    }
  }

  /** The reads at the end of the run returned an older version than an acknowledged write. */
  record LostWrite(Operation writer, int value, Read read) implements ReadEvidence.WithWriter {
    @Override
    public String summary() {
      return "%s acknowledged the write of %d to key %d, but %s's final read returned %s, which is older"
          .formatted(writer.node(), value, read.key(), read.operation().node(), read.result());
    }
  }
}
