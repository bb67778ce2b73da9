package dev.glomers.workload.transaction;

import dev.glomers.history.Evidence;
import dev.glomers.history.Operation;
import java.util.List;
import java.util.OptionalLong;

/** Evidence that a read in a committed transaction returned a result that it must not return. */
public interface ReadEvidence extends Evidence {
  /** Returns the read whose result is wrong. */
  Read read();

  @Override
  default List<Operation> operations() {
    return List.of(read().operation());
  }

  @Override
  default OptionalLong subjectKey() {
    return OptionalLong.of(read().key());
  }

  /** Evidence against a read that also involves the write of another transaction. */
  interface WithWriter extends ReadEvidence {
    /** Returns the other transaction, whose write the read wrongly saw or missed. */
    Operation writer();

    /** Returns the value of that write. */
    int value();

    @Override
    default List<Operation> operations() {
      return List.of(read().operation(), writer());
    }

    @Override
    default OptionalLong subjectValue() {
      return OptionalLong.of(value());
    }
  }

  /** The read returned a value that no transaction wrote to its key. */
  record NeverWritten(Read read, int value) implements ReadEvidence {
    @Override
    public String summary() {
      return "%s, but no transaction wrote %d to that key".formatted(read, value);
    }

    @Override
    public OptionalLong subjectValue() {
      return OptionalLong.of(value);
    }
  }

  /** The read returned a value that an aborted transaction wrote (Adya's G1a). */
  record AbortedRead(Read read, int value, Operation writer) implements WithWriter {
    @Override
    public String summary() {
      return "%s, but %s refused the transaction that wrote %d"
          .formatted(read, writer.node(), value);
    }
  }

  /** The read returned a write that was not its transaction's last to that key (Adya's G1b). */
  record IntermediateRead(Read read, int value, Operation writer) implements WithWriter {
    @Override
    public String summary() {
      return "%s, but the transaction that wrote %d at %s then wrote to that key again"
          .formatted(read, value, writer.node());
    }
  }

  /** The read returned a value that its own transaction writes only after the read. */
  record FutureRead(Read read, int value) implements ReadEvidence {
    @Override
    public String summary() {
      return "%s, but the same transaction writes %d only after that read".formatted(read, value);
    }

    @Override
    public OptionalLong subjectValue() {
      return OptionalLong.of(value);
    }
  }
}
