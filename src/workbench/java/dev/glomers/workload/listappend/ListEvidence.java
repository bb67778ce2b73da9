package dev.glomers.workload.listappend;

import dev.glomers.history.Evidence;
import dev.glomers.history.Operation;
import dev.glomers.history.OperationText;
import dev.glomers.workload.transaction.Read;
import dev.glomers.workload.transaction.ReadEvidence;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The evidence records for the anomalies that {@link ListCheck} finds. */
final class ListEvidence {
  private ListEvidence() {}

  /** A read differs from its transaction's earlier read of the key plus its appends since then. */
  record UnexpectedList(Read read, List<Integer> expected) implements ReadEvidence {
    @Override
    public String summary() {
      return "%s, but the same transaction's earlier reads and appends require %s"
          .formatted(read, OperationText.quote(expected));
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

  /** A list lacks an append of its own transaction, or has those appends in another order. */
  record MissedOwnAppends(Read read, List<Integer> appended) implements ReadEvidence {
    @Override
    public String summary() {
      return "%s, but the same transaction had already appended %s".formatted(read, appended);
    }
  }

  /**
   * A read contains an element more than once, although each element is appended only once.
   *
   * @param writer null if no transaction appended the element
   */
  record DuplicateElement(Read read, int element, @Nullable Operation writer)
      implements ReadEvidence {
    @Override
    public String summary() {
      return "%s, in which %d occurs more than once".formatted(read, element);
    }

    @Override
    public List<Operation> operations() {
      return Evidence.distinct(read.operation(), writer);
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
      return "%s, which is not a prefix of the %s that %s returned"
          .formatted(read, OperationText.quote(longest.result()), longest.operation().node());
    }

    @Override
    public List<Operation> operations() {
      return List.of(read.operation(), longest.operation());
    }
  }

  /** The last read of a key lacks an element whose append had been acknowledged before the read. */
  record LostAppend(Operation writer, int value, Read read) implements ReadEvidence.WithWriter {
    @Override
    public String summary() {
      return "%s acknowledged the append of %d to key %d, but %s's later read lacks it"
          .formatted(writer.node(), value, read.key(), read.operation().node());
    }
  }

  /** A committed transaction appended to a list that held an aborted transaction's element. */
  record DirtyUpdate(Operation committed, int key, int abortedElement, Operation aborted)
      implements Evidence {
    @Override
    public String summary() {
      return "%s committed an append to key %d after element %d, whose transaction %s refused"
          .formatted(committed.node(), key, abortedElement, aborted.node());
    }

    @Override
    public List<Operation> operations() {
      return List.of(committed, aborted);
    }

    @Override
    public OptionalLong subjectKey() {
      return OptionalLong.of(key);
    }

    @Override
    public OptionalLong subjectValue() {
      return OptionalLong.of(abortedElement);
    }
  }
}
