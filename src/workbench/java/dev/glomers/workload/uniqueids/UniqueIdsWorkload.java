package dev.glomers.workload.uniqueids;

import dev.glomers.history.JepsenForm;
import dev.glomers.protocol.Json;
import dev.glomers.workload.Checker;
import dev.glomers.workload.Client;
import dev.glomers.workload.Connection;
import dev.glomers.workload.Workload;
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
  public boolean reusesClients() {
    return true;
  }

  @Override
  public Checker checker() {
    return new UniqueIdsChecker();
  }
}
