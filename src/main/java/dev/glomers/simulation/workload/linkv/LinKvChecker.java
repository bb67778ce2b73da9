package dev.glomers.simulation.workload.linkv;

import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.simulation.workload.Checker;
import dev.glomers.simulation.workload.EndState;
import dev.glomers.simulation.workload.Findings;
import dev.glomers.simulation.workload.History;
import dev.glomers.simulation.workload.History.Clue;
import dev.glomers.simulation.workload.MaelstromVerdict;
import dev.glomers.simulation.workload.Operation;
import dev.glomers.simulation.workload.SkippedCheck;
import dev.glomers.simulation.workload.linkv.LinKvWorkload.Cas;
import dev.glomers.simulation.workload.linkv.LinKvWorkload.Read;
import dev.glomers.simulation.workload.linkv.LinKvWorkload.ReadOk;
import dev.glomers.simulation.workload.linkv.LinKvWorkload.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Each key must be a linearizable register. {@code nonlinearizable} is what Knossos finds too;
 * {@code nonlinearizable-refusal} means that an order exists only without the operations that were
 * refused because the key did not exist or had another value than a {@code cas} expected.
 */
final class LinKvChecker implements Checker {
  private final Findings findings = new Findings(Set.of("nonlinearizable"));

  @Override
  public Findings check(History history, EndState endState) {
    Map<Integer, RegisterHistory> registers = new TreeMap<>();
    for (Operation operation : history.operations()) {
      registers
          .computeIfAbsent(key(operation.request()), key -> new RegisterHistory())
          .add(operation);
    }
    registers.forEach(this::check);
    findings.figure("keys", registers.size());
    findings.figure(
        "unknown-outcomes",
        registers.values().stream()
            .flatMap(each -> each.calls.stream())
            .filter(RegisterCall::isOpen)
            .count());
    return findings;
  }

  private static int key(Record request) {
    if (request instanceof Read read) {
      return read.key();
    }
    return request instanceof Write write ? write.key() : ((Cas) request).key();
  }

  private void check(int key, RegisterHistory register) {
    Linearizer.Result all = Linearizer.check(register.calls);
    Linearizer.Result without =
        all.misfit() == null
            ? all
            : Linearizer.check(register.calls.stream().filter(call -> !refuses(call)).toList());
    if (without.undecided() != null) {
      findings.predict(MaelstromVerdict.UNKNOWN);
    }
    Linearizer.Result result = without.misfit() == null ? all : without;
    RegisterCall misfit = result.misfit();
    if (result.undecided() != null) {
      Linearizer.Limit limit = result.undecided();
      findings.skip(new SkippedCheck.SearchTooLarge(key, limit.max(), limit.quantity()));
    } else if (misfit != null) {
      String kind = result == without ? "nonlinearizable" : "nonlinearizable-refusal";
      result.before().stream()
          .map(Linearization::by)
          .filter(Objects::nonNull)
          .map(RegisterCall::operation)
          .forEach(
              write -> {
                if (write.request() instanceof Write its) {
                  findings.note(new Clue(kind, write, misfit.operation(), key, its.value()));
                } else if (write.request() instanceof Cas its) {
                  findings.note(new Clue(kind, write, misfit.operation(), key, its.to()));
                }
              });
      findings.add(kind, () -> register.explain(misfit, result.before()));
    }
  }

  /** Whether a node refused it or read no value. Knossos accepts both at any time. */
  private static boolean refuses(RegisterCall call) {
    Operation operation = call.operation();
    return operation.isRefused() || (operation.isOk() && call.needs() == RegisterCall.ABSENT);
  }

  /** The operations on one key that may have happened, or that show what others did. */
  private static final class RegisterHistory {
    private final List<RegisterCall> calls = new ArrayList<>();

    /** By number; the first is {@link RegisterCall#ABSENT}. */
    private final List<Json> values = new ArrayList<>(List.of(Json.NULL));

    void add(Operation operation) {
      boolean refused = operation.isRefused();
      if (operation.request() instanceof Write write) {
        if (!refused) {
          calls.add(RegisterCall.write(operation, number(Json.of(write.value()))));
        }
      } else if (operation.failedWith(ErrorCode.KEY_DOES_NOT_EXIST)) {
        calls.add(RegisterCall.read(operation, RegisterCall.ABSENT));
      } else if (operation.request() instanceof Cas cas) {
        int from = number(Json.of(cas.from()));
        if (!refused) {
          calls.add(RegisterCall.cas(operation, from, number(Json.of(cas.to()))));
        } else if (operation.failedWith(ErrorCode.PRECONDITION_FAILED)) {
          calls.add(RegisterCall.mismatch(operation, from));
        }
      } else if (operation.isOk()) {
        calls.add(RegisterCall.read(operation, number(operation.result(ReadOk.class).value())));
      }
    }

    private int number(Json value) {
      if (!values.contains(value)) {
        values.add(value);
      }
      return values.indexOf(value);
    }

    private String name(int value) {
      return value == RegisterCall.ABSENT ? "without a value" : values.get(value).toString();
    }

    private String explain(RegisterCall misfit, List<Linearization> before) {
      Map<Integer, String> possible = new TreeMap<>();
      for (Linearization each : before) {
        String by = each.by() == null ? "" : " (by " + each.by().operation() + ")";
        possible.putIfAbsent(each.value(), name(each.value()) + by);
      }
      return "%s; no order of the operations explains it. Before it the key could only be %s%s"
          .formatted(misfit.operation(), String.join(", or ", possible.values()), origin(misfit));
    }

    /** What is known about the value that an operation found. */
    private String origin(RegisterCall misfit) {
      int needed = misfit.needs();
      if (needed == RegisterCall.ANY || needed == RegisterCall.ABSENT || misfit.other()) {
        return "";
      }
      return calls.stream()
          .filter(call -> call.leaves() == needed)
          .filter(call -> call.operation().invocation() < misfit.operation().completion())
          .reduce((first, second) -> second)
          .map(call -> "; " + name(needed) + " was last written by " + call.operation())
          .orElse("; no operation had written " + name(needed));
    }
  }
}
