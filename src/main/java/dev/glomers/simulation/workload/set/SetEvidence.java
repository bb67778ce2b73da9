package dev.glomers.simulation.workload.set;

import dev.glomers.protocol.Json;
import dev.glomers.simulation.workload.Evidence;
import dev.glomers.simulation.workload.Operation;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The evidence for the anomalies that {@link SetChecker} finds. */
sealed interface SetEvidence extends Evidence {
  /**
   * A read lacks an element that is known to be in the set: {@code lost} or {@code missing}.
   *
   * @param knownBy the acknowledged add or the read that first proved the element to be in the set
   * @param read the read that lacks the element
   * @param lastPresent the last read that returned the element, or null if no read did
   */
  record Absent(int element, Operation knownBy, Operation read, @Nullable Operation lastPresent)
      implements SetEvidence {
    @Override
    public String summary() {
      return "%d was in the set when %s, but was missing when %s".formatted(element, knownBy, read);
    }

    @Override
    public List<String> details() {
      return List.of(
          lastPresent == null
              ? "no read ever returned " + element
              : "%d was last returned when %s".formatted(element, lastPresent));
    }

    @Override
    public List<Operation> operations() {
      return List.of(knownBy, read);
    }

    @Override
    public OptionalLong subjectValue() {
      return OptionalLong.of(element);
    }
  }

  /**
   * A read returned an integer that no client had begun to add.
   *
   * @param laterAdd the add of that integer that began after the read, or null if there is none
   */
  record Phantom(int element, Operation read, @Nullable Operation laterAdd) implements SetEvidence {
    @Override
    public String summary() {
      return "%d was returned when %s, but no client had added it".formatted(element, read);
    }

    @Override
    public List<String> details() {
      return laterAdd == null
          ? List.of()
          : List.of("%d was added only later: %s".formatted(element, laterAdd));
    }

    @Override
    public List<Operation> operations() {
      return laterAdd == null ? List.of(read) : List.of(read, laterAdd);
    }

    @Override
    public OptionalLong subjectValue() {
      return OptionalLong.of(element);
    }
  }

  /** A read returned a value of a form that clients never add, such as a string. */
  record InvalidValue(Json value, Operation read) implements SetEvidence {
    @Override
    public String summary() {
      return "%s was returned when %s, but clients add only integers, counting up from 0"
          .formatted(value, read);
    }

    @Override
    public List<Operation> operations() {
      return List.of(read);
    }
  }

  /** A read returned the same element twice. */
  record Duplicate(int element, Operation read) implements SetEvidence {
    @Override
    public String summary() {
      return "%d was returned twice when %s".formatted(element, read);
    }

    @Override
    public List<Operation> operations() {
      return List.of(read);
    }

    @Override
    public OptionalLong subjectValue() {
      return OptionalLong.of(element);
    }
  }

  /** A read returned an element whose add had failed with a definite error. */
  record Refused(int element, Operation read, Operation add) implements SetEvidence {
    @Override
    public String summary() {
      return "%d was returned when %s, although %s".formatted(element, read, add);
    }

    @Override
    public List<Operation> operations() {
      return List.of(read, add);
    }

    @Override
    public OptionalLong subjectValue() {
      return OptionalLong.of(element);
    }
  }

  /** A read lacks an element that the same client's previous read had returned. */
  record WentBack(int element, Operation previousRead, Operation read) implements SetEvidence {
    @Override
    public String summary() {
      return "a client received %d when %s, but no longer when %s"
          .formatted(element, previousRead, read);
    }

    @Override
    public List<Operation> operations() {
      return List.of(read, previousRead);
    }

    @Override
    public OptionalLong subjectValue() {
      return OptionalLong.of(element);
    }
  }
}
