package dev.glomers.workload.set;

import static dev.glomers.history.OperationText.endTime;

import dev.glomers.history.Evidence;
import dev.glomers.history.Operation;
import dev.glomers.history.OperationText;
import dev.glomers.protocol.Json;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The evidence for the findings of {@link SetChecker}. */
final class SetEvidence {
  private SetEvidence() {}

  /** Evidence about one element of the set. */
  interface OfElement extends Evidence {
    int element();

    @Override
    default OptionalLong subjectValue() {
      return OptionalLong.of(element());
    }
  }

  /**
   * A read lacks an element that is known to be in the set: {@code lost} or {@code missing}.
   *
   * @param knownBy the acknowledged add or the read that first proved the element to be in the set
   */
  record Absent(int element, Operation add, Operation knownBy, Operation read)
      implements OfElement {
    @Override
    public String summary() {
      String verb = knownBy.equals(add) ? "acknowledged" : "returned";
      return "%s's read at %s lacks %d, which %s %s at %s"
          .formatted(read.node(), endTime(read), element, knownBy.node(), verb, endTime(knownBy));
    }

    @Override
    public List<Operation> operations() {
      return Evidence.distinct(read, add, knownBy);
    }
  }

  /**
   * A read returned an integer that no client had begun to add.
   *
   * @param laterAdd the add of that integer that began after the read, or null if there is none
   */
  record Phantom(int element, Operation read, @Nullable Operation laterAdd) implements OfElement {
    @Override
    public String summary() {
      return "%s's read returned %d, which no client had added".formatted(read.node(), element)
          + (laterAdd == null ? "" : " yet");
    }

    @Override
    public List<Operation> operations() {
      return Evidence.distinct(read, laterAdd);
    }
  }

  /** A read returned a value of a form that clients never add, such as a string. */
  record InvalidValue(Json value, Operation read) implements Evidence {
    @Override
    public String summary() {
      return "%s's read returned %s, but clients add only integers, counting up from 0"
          .formatted(read.node(), OperationText.quote(value));
    }

    @Override
    public List<Operation> operations() {
      return List.of(read);
    }
  }

  /** A read returned the same element twice. The add is null if no client added the element. */
  record Duplicate(int element, Operation read, @Nullable Operation add) implements OfElement {
    @Override
    public String summary() {
      return "%s's read returned %d twice".formatted(read.node(), element);
    }

    @Override
    public List<Operation> operations() {
      return Evidence.distinct(read, add);
    }
  }

  /** A read returned an element whose add had failed with a definite error. */
  record Refused(int element, Operation read, Operation add) implements OfElement {
    @Override
    public String summary() {
      return "%s's read returned %d, although %s refused to add it"
          .formatted(read.node(), element, add.node());
    }

    @Override
    public List<Operation> operations() {
      return List.of(read, add);
    }
  }

  /**
   * A read lacks an element that the same client's previous read had returned.
   *
   * @param add null if no client added the element
   */
  record WentBack(int element, @Nullable Operation add, Operation previousRead, Operation read)
      implements OfElement {
    @Override
    public String summary() {
      return "%s's read at %s lacks %d, which the same client's previous read had returned"
          .formatted(read.node(), endTime(read), element);
    }

    @Override
    public List<Operation> operations() {
      return Evidence.distinct(read, add, previousRead);
    }
  }

  /**
   * The element that took longest to reach all nodes. This is not an anomaly.
   *
   * @param read the last read that lacked the element
   */
  record Slowest(int element, Operation add, Operation read) implements OfElement {
    @Override
    public String summary() {
      long millis = (read.invokedAtNanos() - add.invokedAtNanos()) / 1_000_000;
      return "%d was the slowest value: %s still lacked it %d ms after it was sent"
          .formatted(element, read.node(), millis);
    }

    @Override
    public List<Operation> operations() {
      return List.of(read, add);
    }
  }
}
