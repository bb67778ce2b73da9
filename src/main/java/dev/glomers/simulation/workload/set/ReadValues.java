package dev.glomers.simulation.workload.set;

import dev.glomers.protocol.Json;
import dev.glomers.protocol.JsonReader;
import dev.glomers.simulation.workload.JepsenForm;
import dev.glomers.simulation.workload.Schema;
import java.io.IOException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The values that a read of a set returned.
 *
 * @param values the integers from 0
 * @param strange all other values; nobody added them
 * @param repeated the first value that occurs twice, if one does
 */
record ReadValues(BitSet values, List<Json> strange, List<Integer> repeated) {
  /** More than any run adds; for larger values a bit set would waste memory. */
  static final int MOST = 1 << 20;

  ReadValues() {
    this(new BitSet(), new ArrayList<>(), new ArrayList<>());
  }

  void add(int value) {
    if (values.get(value) && repeated.isEmpty()) {
      repeated.add(value);
    }
    values.set(value);
  }

  /** The same values, to which others can be added. */
  ReadValues copy() {
    return new ReadValues(
        (BitSet) values.clone(), new ArrayList<>(strange), new ArrayList<>(repeated));
  }

  static ReadValues read(JsonReader in) throws IOException {
    ReadValues read = new ReadValues();
    Schema.list(
        in,
        i -> {
          if (!in.isInt32()) {
            read.strange.add(Json.ofTrustedText(in.copy()));
            return;
          }
          int value = in.int32();
          if (value >= 0 && value < MOST) {
            read.add(value);
          } else {
            read.strange.add(Json.of(value));
          }
        });
    return read;
  }

  /** All values read, in ascending order, each once except {@link #repeated}. */
  List<@Nullable Object> plain() {
    List<@Nullable Object> all = new ArrayList<>();
    values.stream().forEach(all::add);
    all.addAll(repeated);
    strange.forEach(value -> all.add(JepsenForm.plain(value)));
    return all;
  }

  @Override
  public String toString() {
    return values.cardinality() + " values" + (strange.isEmpty() ? "" : " and " + strange);
  }
}
