package dev.glomers.workload.linkv;

import dev.glomers.history.Evidence;
import dev.glomers.history.Operation;
import dev.glomers.history.OperationText;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.workload.linkv.LinKvWorkload.Cas;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The evidence that the operations on a key are not linearizable.
 *
 * @param operation the first operation whose result no order of the operations explains
 * @param possibleValues the values that the key could have had before that operation
 * @param observed the value that the operation found, or null if it found no particular value, as
 *     with a refused compare-and-set or a read of a missing key
 * @param refusedWrite an operation that a node refused, and whose value would explain the result if
 *     it had taken effect all the same; null if there is none
 */
record LinKvEvidence(
    int key,
    Operation operation,
    List<Version> possibleValues,
    @Nullable Version observed,
    @Nullable Version refusedWrite)
    implements Evidence {
  /**
   * A value of the key and its origin.
   *
   * @param writer the operation that wrote the value, or null if no operation did
   */
  record Version(Json value, @Nullable Operation writer) {}

  @Override
  public String summary() {
    List<String> values = possibleValues.stream().map(LinKvEvidence::describeValue).toList();
    String summary =
        "%s, but the key could only be %s then"
            .formatted(describeResult(), String.join(" or ", values));
    Operation refused = refusedWrite == null ? null : refusedWrite.writer();
    return refused == null
        ? summary
        : "%s, unless a %s that %s refused took effect"
            .formatted(summary, refused.name(), refused.node());
  }

  private String describeResult() {
    String node = operation.node();
    if (operation.request() instanceof Cas cas
        && !operation.failedWith(ErrorCode.KEY_DOES_NOT_EXIST)) {
      String verb = operation.isOk() ? "accepted" : "refused";
      return "%s %s a cas of key %d from %d to %d".formatted(node, verb, key, cas.from(), cas.to());
    }
    return observed == null
        ? "%s replied that key %d does not exist".formatted(node, key)
        : "%s's read of key %d returned %s"
            .formatted(node, key, OperationText.quote(observed.value()));
  }

  private static String describeValue(Version version) {
    return version.value().equals(RegisterOperation.ABSENT) ? "absent" : version.value().toString();
  }

  @Override
  public List<Operation> operations() {
    Stream<Operation> writers =
        Stream.concat(Stream.of(refusedWrite, observed), possibleValues.stream())
            .filter(Objects::nonNull)
            .map(Version::writer)
            .filter(Objects::nonNull);
    return Stream.concat(Stream.of(operation), writers).distinct().toList();
  }

  @Override
  public OptionalLong subjectKey() {
    return OptionalLong.of(key);
  }

  /** Returns the refused value that took effect, or else a written value that the node missed. */
  @Override
  public OptionalLong subjectValue() {
    return (refusedWrite == null ? possibleValues : List.of(refusedWrite))
        .stream()
            .filter(version -> version.writer() != null)
            .mapToLong(version -> version.value().as(Integer.class))
            .findFirst();
  }
}
