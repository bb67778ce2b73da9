package dev.glomers.explanation.fact;

import dev.glomers.explanation.focus.Focus;
import dev.glomers.explanation.focus.Subject;
import dev.glomers.explanation.recording.Call;
import dev.glomers.explanation.recording.JsonTree;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Finds the accesses to the stores that removed, hid or repeated the value which an anomaly names.
 */
final class StoredValue {
  private final Focus focus;
  private final long value;
  private final List<StoreCall> calls;

  StoredValue(Focus focus, List<StoreCall> calls) {
    this.focus = focus;
    this.calls = calls;
    value = focus.evidence().subjectValue().orElseThrow();
  }

  /**
   * Follows the value from the write that stored it during the source, to the read of the same key
   * that did not find it during the target. Returns that read if the key still had the value, and
   * otherwise the write that had removed it.
   */
  Optional<StoreCall> findLoss(Call source, Call target) {
    Map<String, StoreCall> lastSeen = StoreCall.lastSeenBy(target, calls);
    for (StoreCall write : calls) {
      StoreCall read = lastSeen.get(write.location());
      if (read != null
          && read.isRead()
          && target.spans(read.request())
          && source.spans(write.request())
          && storesValue(write)
          && write.reply().id() < read.reply().id()
          && losesValue(write.result(), read.result())
          && isPassedOn(read.result(), target)) {
        return losesValue(write.result(), read.newest())
            ? findRemovalBefore(read)
            : Optional.of(read);
      }
    }
    return Optional.empty();
  }

  private boolean storesValue(StoreCall write) {
    return write.isEffectiveWrite()
        && focus.subject().isCarriedBy(write.request())
        && !focus.isAboutAnotherKey(write.request());
  }

  /**
   * Returns whether a key's content has the anomaly's value, and a second content does not. A
   * number that has grown, such as a size, has lost nothing. In a list, the occurrences are
   * counted, because an offset may equal the value.
   */
  private boolean losesValue(JsonTree first, JsonTree second) {
    JsonTree with = focus.subject().partOf(first);
    JsonTree without = focus.subject().partOf(second);
    if (with.isInteger(value)) {
      return without.integer().map(number -> number < value).orElse(without.isMissing());
    }
    return Collections.frequency(with.integers(), value)
            > Collections.frequency(without.integers(), value)
        && (without.isMissing() || with.descendants().stream().anyMatch(JsonTree::isArray));
  }

  /** A lone number in a store takes the value's place only if the target's reply has it too. */
  private boolean isPassedOn(JsonTree content, Call target) {
    return focus.subject().partOf(content).integer().stream()
        .map(number -> new Subject(focus.subject().key(), OptionalLong.of(number)))
        .allMatch(substitute -> substitute.isPairedIn(target.reply().orElseThrow()));
  }

  /** Finds the last write before a read that removed the anomaly's value from the read's key. */
  private Optional<StoreCall> findRemovalBefore(StoreCall read) {
    StoreCall write = read.previousWrite().orElseThrow();
    while (write.previousWrite().isPresent()) {
      StoreCall replaced = write.previousWrite().get();
      if (losesValue(replaced.result(), write.result())) {
        return Optional.of(write);
      }
      write = replaced;
    }
    return Optional.empty();
  }

  /** Returns whether a write and the write before it both claimed the value that two calls got. */
  boolean isRepeatedBy(StoreCall write) {
    return claimsValue(write) && write.previousWrite().filter(this::claimsValue).isPresent();
  }

  /**
   * Returns whether a colliding call read a counter or a list, and then advanced it to the
   * anomaly's value. A node that counts from 0 advances it to the number after the value.
   */
  private boolean claimsValue(StoreCall write) {
    Optional<StoreCall> read = write.basis().filter(StoreCall::isRead);
    if (read.isEmpty()
        || focus.calls().stream()
            .filter(call -> call.node().equals(write.node()))
            .noneMatch(call -> call.spans(read.get().request()) && call.spans(write.request()))
        || focus.isAboutAnotherKey(write.request())) {
      return false;
    }
    JsonTree content = focus.subject().partOf(write.result());
    long position = content.integer().orElse((long) content.elements().size());
    return position == value || position == value + 1;
  }
}
