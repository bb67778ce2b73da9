package dev.glomers.workload.transaction;

import static us.bpsm.edn.Keyword.newKeyword;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.glomers.history.JepsenForm;
import dev.glomers.workload.Padding;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A transaction as Maelstrom's {@code txn} request states it: a list of micro-operations to execute
 * in order. The reads have no results yet, except in the transaction that a {@link TxnOk} holds.
 */
public record Txn(Datatype datatype, List<KeyAccess> accesses) implements JepsenForm {
  public Txn {
    accesses = List.copyOf(accesses);
  }

  /** Returns whether a later micro-operation writes the key of the one at {@code index}. */
  boolean isWrittenAfter(int index) {
    int key = accesses.get(index).key();
    for (int later = index + 1; later < accesses.size(); later++) {
      if (accesses.get(later).key() == key && accesses.get(later).isWrite()) {
        return true;
      }
    }
    return false;
  }

  /** Returns the last micro-operation before {@code index} with the same key, if there is one. */
  public Optional<KeyAccess> previousAccess(int index) {
    int key = accesses.get(index).key();
    for (int earlier = index - 1; earlier >= 0; earlier--) {
      if (accesses.get(earlier).key() == key) {
        return Optional.of(accesses.get(earlier));
      }
    }
    return Optional.empty();
  }

  /**
   * Returns whether the micro-operation at {@code index} is an external read: a read that is the
   * transaction's first access to its key, and so observes only the writes of other transactions.
   */
  boolean isExternalRead(int index) {
    return accesses.get(index).isRead() && previousAccess(index).isEmpty();
  }

  /** Returns the values that earlier micro-operations write to the key of the one at an index. */
  public List<Integer> valuesWrittenBefore(int index) {
    int key = accesses.get(index).key();
    return accesses.subList(0, index).stream()
        .filter(access -> access.isWrite() && access.key() == key)
        .map(KeyAccess::value)
        .toList();
  }

  /**
   * Returns whether the micro-operation at {@code index} is a final write: the transaction's last
   * write to its key. Earlier writes to that key are called intermediate.
   */
  public boolean isFinalWrite(int index) {
    return accesses.get(index).isWrite() && !isWrittenAfter(index);
  }

  /** Returns the micro-operations as the arrays {@code [name, key, value]} of the JSON request. */
  List<List<@Nullable Object>> toJsonArrays(Padding padding) {
    List<List<@Nullable Object>> triples = toTriples(name -> name);
    for (List<@Nullable Object> triple : triples) {
      if (triple.get(2) instanceof Integer value) {
        triple.set(2, padding.pad(value));
      }
    }
    return triples;
  }

  /**
   * The JSON form of a request in the trace format.
   *
   * @param write the protocol's name for a write: {@code w} or {@code append}
   * @param keys the key of each micro-operation
   * @param values the value that each micro-operation writes, or 0 for a read
   */
  record TraceForm(String write, List<Integer> keys, List<Integer> values) {}

  /** Returns the object that represents this request when a trace is written as JSON. */
  @JsonValue
  TraceForm toTraceForm() {
    return new TraceForm(
        datatype.writeName(),
        accesses.stream().map(KeyAccess::key).toList(),
        accesses.stream().map(KeyAccess::value).toList());
  }

  @Override
  public Object invocationValue() {
    return toTriples(name -> newKeyword(name));
  }

  @Override
  public Object completionValue(Object result) {
    return ((TxnOk) result).completed().invocationValue();
  }

  private List<List<@Nullable Object>> toTriples(Function<String, Object> encodeName) {
    List<List<@Nullable Object>> triples = new ArrayList<>(accesses.size());
    for (KeyAccess access : accesses) {
      Object name = encodeName.apply(datatype.nameOf(access));
      triples.add(Arrays.asList(name, access.key(), datatype.valueOf(access)));
    }
    return triples;
  }

  /** Returns the micro-operations without the results of reads, such as {@code [r 1, w 2=5]}. */
  @Override
  public String toString() {
    return format(KeyAccess::isWrite);
  }

  /** Lists the micro-operations, with values only for those that match {@code showsValue}. */
  String format(Predicate<KeyAccess> showsValue) {
    List<String> parts = new ArrayList<>();
    for (KeyAccess access : accesses) {
      String value = showsValue.test(access) ? "=" + datatype.valueOf(access) : "";
      parts.add(datatype.nameOf(access) + " " + access.key() + value);
    }
    return parts.toString();
  }
}
