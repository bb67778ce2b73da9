package dev.glomers.history;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The facts that prove an {@link Anomaly}: the operations, keys, values, nodes and times involved.
 *
 * <p>Each checker declares a small immutable record for each thing that it can find. Code that
 * needs to know what happened reads the record's components. The sentences are only for people:
 * they are made when an anomaly is shown or stored, and no code may match on them.
 */
public interface Evidence {
  /** Returns one short sentence that names the nodes, the key and the values involved. */
  String summary();

  /** Returns further lines that support the summary, such as the steps of a cycle. */
  default List<String> details() {
    return List.of();
  }

  /**
   * Returns the client operations that are involved, if any, the most relevant first. The first is
   * the operation whose result is wrong or lacks the value, although it need not be the last to
   * end. The operation that wrote the value, or first showed it, is among the first four.
   */
  List<Operation> operations();

  /**
   * Returns the operations that a reader must see to follow a proof of several steps, such as a
   * cycle, each with the keys that matter in it. They include the reads that only reveal the order
   * of the {@link #operations}.
   */
  default Map<Operation, Set<Long>> proof() {
    return Map.of();
  }

  /**
   * Returns the number that the anomaly is about, as it appears in the clients' messages, if there
   * is one: a value that was lost, duplicated or invented, an offset, or an ID.
   */
  default OptionalLong subjectValue() {
    return OptionalLong.empty();
  }

  /** Returns the sum with which the summary compares the first operation's result, if any. */
  default OptionalLong expectedSum() {
    return OptionalLong.empty();
  }

  /** Returns the key that the anomaly is about, if the workload has keys and it is about one. */
  default OptionalLong subjectKey() {
    return OptionalLong.empty();
  }

  /** Returns the IDs of the packets that show the anomaly, apart from the clients' operations. */
  default List<Long> messageIds() {
    return List.of();
  }

  /** Selects the requests that matter, where one of the {@link #operations} sends several. */
  default boolean concernsRequest(String type) {
    return true;
  }

  /** Returns the summary, followed by the details on indented lines. */
  default String description() {
    StringBuilder text = new StringBuilder(summary());
    details().forEach(line -> text.append("\n    ").append(line));
    return text.toString();
  }

  /** Lists operations in the given order, without the nulls and without repetitions. */
  static List<Operation> distinct(@Nullable Operation... operations) {
    return Stream.of(operations).filter(Objects::nonNull).distinct().toList();
  }

  /** Evidence of which only the text is known, because it was stored or a user supplied it. */
  record Text(String description) implements Evidence {
    @Override
    public String summary() {
      return description.split("\n", -1)[0];
    }

    @Override
    public List<String> details() {
      return List.of(description.split("\n", -1)).stream().skip(1).map(String::strip).toList();
    }

    @Override
    public List<Operation> operations() {
      return List.of();
    }
  }
}
