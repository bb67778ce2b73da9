package dev.glomers.simulation.workload.transaction;

import static us.bpsm.edn.Keyword.newKeyword;

import dev.glomers.protocol.Json;
import dev.glomers.protocol.JsonReader;
import dev.glomers.protocol.JsonWriter;
import dev.glomers.protocol.Message;
import dev.glomers.simulation.workload.JepsenForm;
import dev.glomers.simulation.workload.Schema;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A transaction of reads and writes of keys; every write of a key has a different value.
 *
 * @param write the protocol's name for a write: {@link #WRITE} or {@link #APPEND}
 * @param keys the key of each operation
 * @param values the value that each writes; 0 if it reads
 */
@SuppressWarnings("ArrayRecordComponent") // Many and never compared.
public record Txn(String write, int[] keys, int[] values) implements JepsenForm {
  /** The write of a register, which holds the value that was written last. */
  public static final String WRITE = "w";

  /** The write of a list, which holds all values in the order in which they were written. */
  public static final String APPEND = "append";

  static final int[] NONE = {};

  /** Results share these, which spares a checker a look at each. */
  private static final int[][] SMALL =
      IntStream.range(0, 64).mapToObj(value -> new int[] {value}).toArray(int[][]::new);

  public int size() {
    return keys.length;
  }

  public int key(int i) {
    return keys[i];
  }

  public int value(int i) {
    return values[i];
  }

  public boolean writes(int i) {
    return values[i] > 0;
  }

  /** Whether it writes, and no later operation writes the same key. */
  public boolean writesLast(int i) {
    return writes(i) && !isOverwritten(i);
  }

  /** Whether a later operation writes the same key. */
  boolean isOverwritten(int i) {
    for (int j = i + 1; j < keys.length; j++) {
      if (keys[j] == keys[i] && writes(j)) {
        return true;
      }
    }
    return false;
  }

  /** The operations that read. */
  public int[] reads() {
    return IntStream.range(0, size()).filter(i -> !writes(i)).toArray();
  }

  /** Whether no earlier operation is about the same key. */
  boolean isFirst(int i) {
    for (int j = 0; j < i; j++) {
      if (keys[j] == keys[i]) {
        return false;
      }
    }
    return true;
  }

  private String name(int i) {
    return writes(i) ? write : "r";
  }

  /** The transaction in the request. */
  JsonWriter.Writable json() {
    return new JsonWriter.Writable() {
      @Override
      protected void writeTo(JsonWriter out) {
        out.put('[');
        for (int i = 0; i < keys.length; i++) {
          (i == 0 ? out : out.put(',')).put('[').string(name(i)).put(',').number(keys[i]).put(',');
          (writes(i) ? out.number(values[i]) : out.value(Json.NULL)).put(']');
        }
        out.put(']');
      }
    };
  }

  /**
   * Reads a reply.
   *
   * @throws IllegalArgumentException if it is not exactly the completed transaction
   */
  TxnOk read(Message reply) {
    return Schema.read(reply, "txn", this::read);
  }

  private TxnOk read(JsonReader in) throws IOException {
    int[][] found = new int[keys.length][];
    in.startArray();
    for (int i = 0; i < keys.length; i++) {
      expect(in.nextElement(), "an operation is missing");
      in.startArray();
      expect(in.nextElement() && in.string().equals(name(i)), "another kind of operation");
      expect(in.nextElement() && in.int32() == keys[i], "another key");
      expect(in.nextElement(), "an operation without a value");
      if (writes(i)) {
        expect(in.int32() == values[i], "another value written");
        found[i] = only(values[i]);
      } else if (write.equals(APPEND)) {
        IntStream.Builder list = IntStream.builder();
        Schema.list(in, element -> list.add(in.int32()));
        found[i] = list.build().toArray();
      } else {
        found[i] = in.isNull() ? NONE : only(in.int32());
      }
      expect(!in.nextElement(), "an operation of more than three elements");
    }
    expect(!in.nextElement(), "an operation too many");
    return new TxnOk(this, found);
  }

  private static int[] only(int value) {
    return value >= 0 && value < SMALL.length ? SMALL[value] : new int[] {value};
  }

  private static void expect(boolean fits, String otherwise) {
    if (!fits) {
      throw new IllegalArgumentException(otherwise);
    }
  }

  /**
   * The result of a transaction.
   *
   * @param values what each operation found or wrote: of a register at most one value
   */
  @SuppressWarnings("ArrayRecordComponent") // Many and never compared.
  public record TxnOk(Txn txn, int[][] values) {
    public int[] values(int i) {
      return values[i];
    }

    /** The last value that an operation found or wrote; 0 if there was none. */
    public int last(int i) {
      return values[i].length == 0 ? 0 : values[i][values[i].length - 1];
    }

    /** What an operation found or wrote, in the form of a Jepsen history. */
    public @Nullable Object found(int i) {
      if (values[i].length == 0) {
        return null;
      }
      return txn.write.equals(APPEND) && !txn.writes(i)
          ? Arrays.stream(values[i]).boxed().toList()
          : last(i);
    }

    @Override
    public String toString() {
      return txn.words(i -> "=" + found(i));
    }
  }

  @Override
  public Object invoked() {
    return jepsen(i -> writes(i) ? values[i] : null);
  }

  @Override
  public Object completed(Object result) {
    return jepsen(((TxnOk) result)::found);
  }

  private List<List<@Nullable Object>> jepsen(IntFunction<@Nullable Object> found) {
    return IntStream.range(0, keys.length)
        .mapToObj(i -> Arrays.asList(newKeyword(name(i)), keys[i], found.apply(i)))
        .toList();
  }

  @Override
  public String toString() {
    return words(i -> writes(i) ? "=" + values[i] : "");
  }

  /** The operations, each with its key and what is to follow that. */
  private String words(IntFunction<String> after) {
    return IntStream.range(0, keys.length)
        .mapToObj(i -> name(i) + " " + keys[i] + after.apply(i))
        .collect(Collectors.joining(", ", "[", "]"));
  }
}
