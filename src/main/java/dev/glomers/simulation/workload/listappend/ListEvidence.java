package dev.glomers.simulation.workload.listappend;

import dev.glomers.simulation.workload.Evidence;
import dev.glomers.simulation.workload.Operation;
import dev.glomers.simulation.workload.transaction.Read;
import dev.glomers.simulation.workload.transaction.ReadEvidence;
import java.util.List;
import java.util.OptionalLong;

/** The evidence records for the anomalies that {@link ListCheck} finds. */
final class ListEvidence {
  private ListEvidence() {}

  /** A read differs from its transaction's earlier read of the key plus its appends since then. */
  record UnexpectedList(Read read, List<Integer> expected) implements ReadEvidence {
    @Override
    public String summary() {
      return "%s, but the earlier reads and appends of the same transaction require %s"
          .formatted(read, expected);
    }
  }

  /** A read does not end with the elements that its own transaction appended before it. */
  record UnexpectedSuffix(Read read, List<Integer> appended) implements ReadEvidence {
    @Override
    public String summary() {
      return "%s, but the list must end with %s, which the same transaction had just appended"
          .formatted(read, appended);
    }
  }

  /** A read contains an element more than once, although each element is appended only once. */
  record DuplicateElement(Read read, int element) implements ReadEvidence {
    @Override
    public String summary() {
      return "%s, in which %d occurs more than once".formatted(read, element);
    }

    @Override
    public OptionalLong subjectValue() {
      return OptionalLong.of(element);
    }
  }

  /** A read is not a prefix of the longest read of its key, although lists only grow at the end. */
  record IncompatibleOrder(Read read, Read longest) implements ReadEvidence {
    @Override
    public String summary() {
      return "%s, but %s; lists only grow at the end, so one must be a prefix of the other"
          .formatted(read, longest);
    }

    @Override
    public List<String> details() {
      return List.of("one read: " + read.operation(), "the other read: " + longest.operation());
    }

    @Override
    public List<Operation> operations() {
      return List.of(read.operation(), longest.operation());
    }
  }

  /** The last read of a key lacks an element whose append had been acknowledged before the read. */
  record LostAppend(Operation writer, int element, Read lastRead) implements Evidence {
    @Override
    public String summary() {
      return "%s acknowledged the append of %d to key %d, but later %s"
          .formatted(writer.node(), element, lastRead.key(), lastRead);
    }

    @Override
    public List<String> details() {
      return List.of("the append: " + writer, "the last read: " + lastRead.operation());
    }

    @Override
    public List<Operation> operations() {
      return List.of(writer, lastRead.operation());
    }

    @Override
    public OptionalLong subjectValue() {
      return OptionalLong.of(element);
    }
  }

  /** A committed transaction appended to a list that held an aborted transaction's element. */
  record DirtyUpdate(Operation committed, int key, int abortedElement, Operation aborted)
      implements Evidence {
    @Override
    public String summary() {
      return "%s committed an append to key %d after element %d, whose transaction had aborted"
          .formatted(committed.node(), key, abortedElement);
    }

    @Override
    public List<String> details() {
      return List.of("the committed append: " + committed, "the aborted append: " + aborted);
    }

    @Override
    public List<Operation> operations() {
      return List.of(committed, aborted);
    }
  }
}
