package dev.glomers.simulation.diagnosis.delivery;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.Numbers;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.StoreCall;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * Finds two requests that each wrote their own data under the same key of a store, as if that key
 * were new. Neither had read the key, so this is no lost update.
 */
public record KeyCollisionRule(RunRecord record) {
  /**
   * Looks at the transactions of a workload with lists, whose data may never be replaced unseen.
   */
  public Optional<Finding> findAmongLists() {
    return find(
        record.clientCalls("txn"),
        (call, write) ->
            ClientValue.writtenBy(call).stream()
                    .anyMatch(
                        value -> Numbers.in(write.proposal().toString()).contains(value.value()))
                && write.proposal().unquoted().isArray(),
        (first, second) -> true);
  }

  /** Looks at nodes that store each message of a log under a key of its own. */
  public Optional<Finding> findAmongLogEntries() {
    return find(
        record.clientCalls("send"),
        (call, write) -> write.proposal().isInteger(ClientValue.writtenBy(call).get(0).value()),
        // A key that only names the log may be its counter, which happens to equal the message.
        (first, second) ->
            second.write.keyNumbers().size() > 1
                || !first
                    .call
                    .body()
                    .get("key")
                    .text()
                    .equals(second.call.body().get("key").text()));
  }

  /** A plain write of a client's data to a key that its handler had not read. */
  private record BlindWrite(ClientCall call, StoreCall write) {}

  private Optional<Finding> find(
      List<ClientCall> calls,
      BiPredicate<ClientCall, StoreCall> holdsData,
      BiPredicate<BlindWrite, BlindWrite> collide) {
    Map<StoreCall, BlindWrite> blindWrites = new LinkedHashMap<>();
    for (ClientCall call : calls) {
      List<StoreCall> during = record.storeCallsDuring(call);
      for (StoreCall write : during) {
        if (write.isPlainWrite()
            && holdsData.test(call, write)
            && during.stream()
                .noneMatch(
                    read ->
                        read.isRead()
                            && read.hasSameLocation(write)
                            && read.reply().id() < write.request().id())) {
          blindWrites.putIfAbsent(write, new BlindWrite(call, write));
        }
      }
    }
    for (BlindWrite second : blindWrites.values()) {
      BlindWrite first = blindWrites.get(second.write.previousChange());
      if (first != null
          && !first.call.equals(second.call)
          && second.write.changedValue()
          && !extendsContents(second.write)
          && collide.test(first, second)) {
        return Optional.of(describe(first, second));
      }
    }
    return Optional.empty();
  }

  private static boolean extendsContents(StoreCall write) {
    return Numbers.in(write.valueAfter().toString())
        .containsAll(Numbers.in(write.valueBefore().toString()));
  }

  private static Finding describe(BlindWrite first, BlindWrite second) {
    return Finding.of(
            Mistake.STORE_KEY_COLLISION,
            ("Two %s requests, at %s and %s, each wrote their own data to %s without"
                    + " reading it, so the second replaced the first.")
                .formatted(
                    first.call.type(),
                    first.call.node(),
                    second.call.node(),
                    second.write.location()))
        .withRemedy(
            "A key that a node makes up must be unique: include the node's id, and put a separator"
                + " between its parts. A key that nodes share must be claimed with cas before it is"
                + " written.")
        .citing(
            first.call.request(),
            first.write.request(),
            second.call.request(),
            second.write.request());
  }
}
