package dev.glomers.workload.transaction;

import dev.glomers.protocol.Message;
import dev.glomers.protocol.text.JsonReader;
import dev.glomers.workload.Padding;
import dev.glomers.workload.Schema;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The result of a committed transaction, taken from the node's {@code txn_ok} reply.
 *
 * @param completed the requested transaction, with the result of each read filled in
 */
public record TxnOk(Txn completed) {
  /**
   * Parses the reply to a request. The reply must repeat the request's micro-operations in order,
   * and may differ from the request only in the results of the reads.
   *
   * @throws IllegalArgumentException if the reply is malformed or does not match the request
   */
  static TxnOk parse(Txn request, Message reply, Padding padding) {
    try {
      return Schema.readPayload(reply, "txn", in -> parseTxn(request, in, padding));
    } catch (RuntimeException malformed) {
      throw fitsMaelstromSchema(request.datatype(), reply)
          ? new Schema.StricterRuleException(malformed)
          : malformed;
    }
  }

  /** Maelstrom accepts any list of micro-operations, and never compares it with the request. */
  private static boolean fitsMaelstromSchema(Datatype datatype, Message reply) {
    try {
      return Schema.readPayload(
          reply,
          "txn",
          in -> {
            Schema.readList(in, unused -> skipAnyAccess(datatype, in));
            return true;
          });
    } catch (RuntimeException malformed) {
      return false;
    }
  }

  private static void skipAnyAccess(Datatype datatype, JsonReader in) throws IOException {
    in.startArray();
    require(in.nextElement(), "a micro-operation has no name");
    String name = in.readString();
    require(
        name.equals("r") || name.equals(datatype.writeName()),
        "a micro-operation has an unknown name");
    require(in.nextElement(), "a micro-operation has no key");
    require(in.nextElement(), "a micro-operation has no value");
    require(!in.nextElement(), "a micro-operation has more than three elements");
  }

  private static TxnOk parseTxn(Txn request, JsonReader in, Padding padding) throws IOException {
    List<KeyAccess> completed = new ArrayList<>();
    in.startArray();
    for (KeyAccess requested : request.accesses()) {
      require(in.nextElement(), "the reply has fewer micro-operations than the request");
      completed.add(parseAccess(request.datatype(), requested, in, padding));
    }
    require(!in.nextElement(), "the reply has more micro-operations than the request");
    return new TxnOk(new Txn(request.datatype(), completed));
  }

  /** Parses one array {@code [name, key, value]}, which must match the requested access. */
  private static KeyAccess parseAccess(
      Datatype datatype, KeyAccess requested, JsonReader in, Padding padding) throws IOException {
    in.startArray();
    require(
        in.nextElement() && in.readString().equals(datatype.nameOf(requested)),
        "a micro-operation has a different name than in the request");
    require(
        in.nextElement() && in.readInt() == requested.key(),
        "a micro-operation has a different key than in the request");
    require(in.nextElement(), "a micro-operation has no value");
    KeyAccess completed = requested;
    if (requested.isWrite()) {
      require(
          padding.readNumber(in) == requested.value(),
          "a write has a different value than in the request");
    } else {
      completed = KeyAccess.read(requested.key(), parseReadResult(datatype, in, padding));
    }
    require(!in.nextElement(), "a micro-operation has more than three elements");
    return completed;
  }

  private static List<Integer> parseReadResult(Datatype datatype, JsonReader in, Padding padding)
      throws IOException {
    if (datatype == Datatype.REGISTER) {
      return in.isNull() ? List.of() : List.of(in.readInt());
    }
    List<Integer> elements = new ArrayList<>();
    Schema.readList(in, unused -> elements.add(padding.readNumber(in)));
    return elements;
  }

  private static void require(boolean condition, String message) {
    if (!condition) {
      throw new IllegalArgumentException(message);
    }
  }

  /** Returns the micro-operations with all their values, such as {@code [r 1=3, w 2=5]}. */
  @Override
  public String toString() {
    return completed.format(unused -> true);
  }
}
