package dev.glomers.workload.set;

import dev.glomers.history.JepsenForm;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.Message;
import dev.glomers.protocol.text.JsonReader;
import dev.glomers.workload.Schema;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The values that one read of a set returned. The components must not be modified.
 *
 * @param elements the returned integers from 0 to {@link #MAX_ELEMENT}
 * @param invalidValues all other returned values, which no client can have added
 * @param firstDuplicate the first element that the reply contains a second time, or null if none
 */
record ReadResult(BitSet elements, List<Json> invalidValues, @Nullable Integer firstDuplicate) {
  /** Exceeds every element that a run adds, and so bounds the memory that a bit set can take. */
  private static final int MAX_ELEMENT = (1 << 20) - 1;

  /** The number of elements above which {@link #toString} prints a count instead of a list. */
  private static final int MAX_PRINTED_ELEMENTS = 10;

  /**
   * Returns the values that a {@code read_ok} lists in the given field.
   *
   * @throws IllegalArgumentException if the reply is malformed
   */
  static ReadResult parse(Message reply, String field) {
    return Schema.readPayload(reply, field, ReadResult::read);
  }

  private static ReadResult read(JsonReader in) throws IOException {
    Builder builder = new Builder();
    Schema.readList(
        in,
        index -> {
          if (in.isInt()) {
            builder.add(in.readInt());
          } else {
            builder.addInvalid(Json.ofTrustedText(in.readRawValue()));
          }
        });
    return builder.build();
  }

  /**
   * Returns the values for a Jepsen history: the elements in ascending order, then the first
   * duplicate, then the invalid values.
   */
  List<@Nullable Object> toJepsenValue() {
    List<@Nullable Object> values = new ArrayList<>();
    elements.stream().forEach(values::add);
    if (firstDuplicate != null) {
      values.add(firstDuplicate);
    }
    invalidValues.forEach(value -> values.add(JepsenForm.toPlainValue(value)));
    return values;
  }

  @Override
  public String toString() {
    int count = elements.cardinality() + invalidValues.size();
    if (count > MAX_PRINTED_ELEMENTS) {
      return count + " values";
    }
    List<Object> values = new ArrayList<>();
    elements.stream().forEach(values::add);
    if (firstDuplicate != null) {
      values.add(firstDuplicate);
    }
    values.addAll(invalidValues);
    return values.toString();
  }

  /** Collects the values of one reply. A builder must not be used after {@link #build}. */
  static final class Builder {
    private final BitSet elements = new BitSet();
    private final List<Json> invalidValues = new ArrayList<>();
    private @Nullable Integer firstDuplicate;

    void add(int value) {
      if (value < 0 || value > MAX_ELEMENT) {
        addInvalid(Json.of(value));
      } else if (!elements.get(value)) {
        elements.set(value);
      } else if (firstDuplicate == null) {
        firstDuplicate = value;
      }
    }

    void addInvalid(Json value) {
      invalidValues.add(value);
    }

    ReadResult build() {
      return new ReadResult(elements, invalidValues, firstDuplicate);
    }
  }
}
