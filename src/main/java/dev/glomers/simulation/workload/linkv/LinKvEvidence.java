package dev.glomers.simulation.workload.linkv;

import dev.glomers.protocol.Json;
import dev.glomers.simulation.workload.Evidence;
import dev.glomers.simulation.workload.Operation;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The evidence that the operations on a key are not linearizable.
 *
 * @param operation the first operation whose result no order of the operations explains
 * @param possibleValues the values that the key could have had before that operation
 * @param observed the value that the operation found, or null if it found no particular value, as
 *     with a refused compare-and-set or a read of a missing key
 */
record LinKvEvidence(
    int key, Operation operation, List<Version> possibleValues, @Nullable Version observed)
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
    return "%s, but key %d could only have been %s then, in any order of the operations"
        .formatted(operation, key, String.join(" or ", values));
  }

  private static String describeValue(Version version) {
    return version.value().equals(RegisterOperation.ABSENT) ? "absent" : version.value().toString();
  }

  @Override
  public List<String> details() {
    List<String> lines = new ArrayList<>();
    for (Version version : possibleValues) {
      if (version.writer() != null) {
        lines.add("the key could hold %s because %s".formatted(version.value(), version.writer()));
      }
    }
    if (observed != null) {
      lines.add(
          observed.writer() == null
              ? "no other operation had written " + observed.value()
              : "the last write of %s that may precede it: %s"
                  .formatted(observed.value(), observed.writer()));
    }
    return lines;
  }

  @Override
  public List<Operation> operations() {
    List<Operation> operations = new ArrayList<>(List.of(operation));
    for (Version version : possibleValues) {
      if (version.writer() != null) {
        operations.add(version.writer());
      }
    }
    if (observed != null && observed.writer() != null) {
      operations.add(observed.writer());
    }
    return operations.stream().distinct().toList();
  }
}
