package dev.glomers.simulation.workload.rwregister;

import dev.glomers.simulation.workload.Evidence;
import dev.glomers.simulation.workload.Operation;
import dev.glomers.simulation.workload.transaction.Datatype;
import dev.glomers.simulation.workload.transaction.KeyAccess;
import dev.glomers.simulation.workload.transaction.Read;
import dev.glomers.simulation.workload.transaction.ReadEvidence;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;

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
  }

  /** A transaction saw one write of another transaction, but missed a second write of it. */
  record FracturedRead(Read read, int missedValue, Operation writer)
      implements ReadEvidence.WithWriter {
    @Override
    public String summary() {
      return ("%s and missed the newer value %d,"
              + " although the reader saw another write of the transaction that wrote %d")
          .formatted(read, missedValue, missedValue);
    }
  }

  /** A read returned an older version than a write that causally precedes the read. */
  record StaleRead(Read read, int missedValue, Operation writer)
      implements ReadEvidence.WithWriter {
    @Override
    public String summary() {
      return writer.process() == read.operation().process()
          ? "%s, but the same client had already written the newer value %d"
              .formatted(read, missedValue)
          : "%s, but the write of the newer value %d causally precedes that read"
              .formatted(read, missedValue);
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
    public List<String> details() {
      return writers.stream().map(Operation::toString).toList();
    }

    @Override
    public List<Operation> operations() {
      return writers;
    }
  }

  /**
   * The nodes returned different values for one key at the end of the run.
   *
   * @param finalReads one read for each of the values
   */
  record Diverged(List<Read> finalReads) implements Evidence {
    @Override
    public String summary() {
      return "the nodes disagree at the end of the run: "
          + finalReads.stream().map(Read::toString).collect(Collectors.joining(", "));
    }

    @Override
    public List<Operation> operations() {
      return finalReads.stream().map(Read::operation).toList();
    }
  }

  /** The reads at the end of the run returned an older version than an acknowledged write. */
  record LostWrite(Operation writer, int value, Read finalRead) implements Evidence {
    @Override
    public String summary() {
      return ("%s acknowledged the write of %d to key %d,"
              + " but the final reads show an older state: %s")
          .formatted(writer.node(), value, finalRead.key(), finalRead);
    }

    @Override
    public List<String> details() {
      return List.of("the write: " + writer);
    }

    @Override
    public List<Operation> operations() {
      return List.of(writer, finalRead.operation());
    }

    @Override
    public OptionalLong subjectValue() {
      return OptionalLong.of(value);
    }
  }
}
