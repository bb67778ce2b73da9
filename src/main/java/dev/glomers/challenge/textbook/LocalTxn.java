package dev.glomers.challenge.textbook;

import dev.glomers.protocol.Json;
import dev.glomers.protocol.Tuple;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Challenge 6a: a single node runs each transaction against a map of registers.
 *
 * <p>Invariant: transactions never interleave, because a node runs one handler at a time. They are
 * therefore serializable, which is far more than the test requires.
 *
 * <p>Two such nodes would never see each other's writes. {@link ReplicatedTxn} is the next step.
 */
@Singleton
@Named("textbook-local-txn")
public final class LocalTxn implements Challenge {
  record Txn(List<Operation> txn) {}

  record TxnOk(List<Operation> txn) {}

  /**
   * One step of a transaction, which is the array {@code ["r", key, value]} or {@code ["w", key,
   * value]} in JSON. The value of a read is null in the request, and is the result in the reply.
   */
  record Operation(String function, Json key, Json value) implements Tuple {}

  private final Map<Json, Json> registers = new HashMap<>();

  @Override
  public void start(Cluster cluster, Handlers on) {
    on.request(Txn.class, this::execute);
  }

  private TxnOk execute(Txn request) {
    List<Operation> results = new ArrayList<>();
    for (Operation operation : request.txn()) {
      Json key = operation.key();
      if (operation.function().equals("w")) {
        registers.put(key, operation.value());
        results.add(operation);
      } else {
        results.add(new Operation("r", key, registers.getOrDefault(key, Json.NULL)));
      }
    }
    return new TxnOk(results);
  }
}
