package dev.glomers.workload.uniqueids;

import dev.glomers.protocol.Json;
import dev.glomers.simulation.workload.Evidence;
import dev.glomers.simulation.workload.History;
import dev.glomers.simulation.workload.JepsenForm;
import dev.glomers.simulation.workload.Operation;
import dev.glomers.simulation.workload.OperationText;
import dev.glomers.workload.Checker;
import dev.glomers.workload.Client;
import dev.glomers.workload.Connection;
import dev.glomers.workload.EndState;
import dev.glomers.workload.Findings;
import dev.glomers.workload.Workload;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The {@code unique-ids} workload (challenge 2) and its checker. Clients request ids, and the
 * cluster must never issue the same id twice.
 */
public final class UniqueIdsWorkload implements Workload, Checker {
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
    return this;
  }

  @Override
  public Findings check(History history, EndState endState) {
    Findings findings = new Findings(Set.of("duplicate"));
    Map<Json, Operation> firstOperationById = new HashMap<>();
    IdTypes idTypes = new IdTypes();
    for (Operation operation : history.operations()) {
      if (operation.result() instanceof GenerateOk reply) {
        if (operation.isOfMaelstrom()) {
          idTypes.add(reply.id());
        }
        Operation original = firstOperationById.putIfAbsent(reply.id(), operation);
        if (original != null) {
          findings.add("duplicate", new DuplicateId(reply.id(), original, operation));
        }
      }
    }
    findings.addPrediction(idTypes.verdict());
    findings.addFigure("ids", firstOperationById.size());
    return findings;
  }

  /** Evidence that two operations received the same id. The original was invoked first. */
  record DuplicateId(Json id, Operation original, Operation duplicate) implements Evidence {
    @Override
    public String summary() {
      String text = OperationText.quote(id);
      return original.node().equals(duplicate.node())
          ? "%s issued the ID %s twice".formatted(original.node(), text)
          : "%s and %s both issued the ID %s".formatted(original.node(), duplicate.node(), text);
    }

    @Override
    public List<Operation> operations() {
      return List.of(duplicate, original);
    }

    @Override
    public OptionalLong subjectValue() {
      try {
        return OptionalLong.of(Long.parseLong(id.toString()));
      } catch (NumberFormatException notAnInteger) {
        return OptionalLong.empty();
      }
    }
  }
}
