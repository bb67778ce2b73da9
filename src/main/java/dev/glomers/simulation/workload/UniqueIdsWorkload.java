package dev.glomers.simulation.workload;

import dev.glomers.protocol.Json;
import dev.glomers.simulation.workload.History.Clue;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Part 2: no id may be issued twice. */
public final class UniqueIdsWorkload implements Workload, Checker {
  private static final Generate GENERATE = new Generate();

  record Generate() implements JepsenForm {
    @Override
    public @Nullable Object completed(Object result) {
      return JepsenForm.plain(((GenerateOk) result).id());
    }
  }

  record GenerateOk(Json id) {}

  @Override
  public Record next(int thread, long nowNanos) {
    return GENERATE;
  }

  @Override
  public Client open(Connection connection) {
    return operation -> connection.call(operation, GenerateOk.class);
  }

  @Override
  public boolean reusesClients() {
    return true;
  }

  @Override
  public Checker checker() {
    return this;
  }

  @Override
  public Findings check(History history, EndState endState) {
    Findings findings = new Findings(Set.of("duplicate"));
    Map<Json, Operation> issued = new HashMap<>();
    IdTypes types = new IdTypes();
    for (Operation operation : history.operations()) {
      if (operation.result() instanceof GenerateOk ok) {
        if (operation.isOfMaelstrom()) {
          types.add(ok.id());
        }
        Operation before = issued.putIfAbsent(ok.id(), operation);
        if (before != null) {
          findings.add(
              new Clue("duplicate", before, operation, 0),
              () -> ok.id() + " was issued twice: " + before + "; " + operation);
        }
      }
    }
    findings.predict(types.verdict());
    findings.figure("ids", issued.size());
    return findings;
  }
}
