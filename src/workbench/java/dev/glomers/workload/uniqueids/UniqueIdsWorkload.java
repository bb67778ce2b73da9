package dev.glomers.workload.uniqueids;

import dev.glomers.history.History;
import dev.glomers.history.JepsenForm;
import dev.glomers.history.Operation;
import dev.glomers.protocol.Json;
import dev.glomers.workload.Checker;
import dev.glomers.workload.Client;
import dev.glomers.workload.Connection;
import dev.glomers.workload.Workload;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The {@code unique-ids} workload (challenge 2). Clients request ids, and the cluster must never
 * issue the same id twice.
 */
public final class UniqueIdsWorkload implements Workload {
  private static final Generate GENERATE = new Generate();

  record Generate() implements JepsenForm {
    @Override
    public @Nullable Object completionValue(Object result) {
      return JepsenForm.toPlainValue(((GenerateOk) result).id());
    }
  }

  record GenerateOk(Json id) {}

  @Override
  public Record nextOperation(int thread, long nowNanos) {
    return GENERATE;
  }

  @Override
  public Client openClient(Connection connection) {
    return operation -> connection.call(operation, GenerateOk.class);
  }

  @Override
  public Checker checker() {
    return new UniqueIdsChecker();
  }

  /** Adds the entries of Maelstrom's results for a finished run. */
  public static void addResults(
      Map<String, Object> results, History history, Map<String, Number> figures) {
    List<Operation> attempts = history.of(Generate.class).filter(Operation::isOfMaelstrom).toList();
    Map<GenerateOk, Integer> countById = new HashMap<>();
    attempts.stream()
        .filter(Operation::isOk)
        .forEach(ok -> countById.merge(ok.result(GenerateOk.class), 1, Integer::sum));
    results.put("attempted-count", attempts.size());
    results.put("acknowledged-count", attempts.stream().filter(Operation::isOk).count());
    results.put("duplicated-count", countById.values().stream().filter(count -> count > 1).count());
  }
}
