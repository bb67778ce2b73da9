package dev.glomers.workload.uniqueids;

import static dev.glomers.workload.Certainty.AT_ONCE;
import static dev.glomers.workload.Certainty.AT_THE_END;
import static dev.glomers.workload.Gravity.WRONG_DATA;

import dev.glomers.history.Basis.Advice;
import dev.glomers.history.Basis.Requirement;
import dev.glomers.history.Evidence;
import dev.glomers.history.History;
import dev.glomers.history.Operation;
import dev.glomers.history.OperationText;
import dev.glomers.history.Source;
import dev.glomers.protocol.Json;
import dev.glomers.workload.AnomalyCatalog;
import dev.glomers.workload.AnomalyKind;
import dev.glomers.workload.Checker;
import dev.glomers.workload.EndState;
import dev.glomers.workload.Findings;
import dev.glomers.workload.uniqueids.UniqueIdsWorkload.GenerateOk;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** Checks that no two requests received the same ID. */
public final class UniqueIdsChecker implements Checker {
  public static final AnomalyCatalog ANOMALIES = new AnomalyCatalog("Unique IDs");

  public static final AnomalyKind DUPLICATE =
      ANOMALIES
          .kind("duplicate", WRONG_DATA, AT_ONCE)
          .meaning("Two requests received the same ID.")
          .basis(
              new Requirement(
                  Source.statement("2"), "Each ID must be unique in the whole cluster."))
          .checkedByMaelstrom()
          .declare();

  public static final AnomalyKind SMALL_ID_SPACE =
      ANOMALIES
          .kind("small-id-space", WRONG_DATA, AT_THE_END)
          .meaning(
              "The IDs had no duplicate, but look like random draws from so few values that at least"
                  + " one official run in 1,000 has one. Only `glomers check` reports this kind.")
          .basis(
              new Advice(
                  Source.statement("2"),
                  "Build an ID from the node's name and a counter, or from 64 random bits or more.",
                  "Only a duplicate breaks the rule."))
          .declare();

  @Override
  public Findings check(History history, EndState endState) {
    Findings findings = new Findings();
    Map<Json, Operation> firstOperationById = new HashMap<>();
    IdTypes idTypes = new IdTypes();
    for (Operation operation : history.operations()) {
      if (operation.result() instanceof GenerateOk reply) {
        if (operation.isOfMaelstrom()) {
          idTypes.add(reply.id());
        }
        Operation original = firstOperationById.putIfAbsent(reply.id(), operation);
        if (original != null) {
          findings.add(DUPLICATE, new DuplicateId(reply.id(), original, operation));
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
