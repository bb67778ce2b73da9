package dev.glomers.workload.echo;

import static dev.glomers.workload.Certainty.AT_ONCE;
import static dev.glomers.workload.Gravity.WRONG_DATA;

import dev.glomers.history.Basis.Requirement;
import dev.glomers.history.Evidence;
import dev.glomers.history.History;
import dev.glomers.history.Operation;
import dev.glomers.history.Source;
import dev.glomers.protocol.Json;
import dev.glomers.workload.AnomalyCatalog;
import dev.glomers.workload.AnomalyKind;
import dev.glomers.workload.Checker;
import dev.glomers.workload.EndState;
import dev.glomers.workload.Findings;
import dev.glomers.workload.echo.EchoWorkload.Echo;
import dev.glomers.workload.echo.EchoWorkload.EchoOk;
import java.util.List;

/** Checks that each reply repeats the string of its request. */
public final class EchoChecker implements Checker {
  public static final AnomalyCatalog ANOMALIES = new AnomalyCatalog("Echo");

  private static final AnomalyKind WRONG_ECHO =
      ANOMALIES
          .kind("wrong-echo", WRONG_DATA, AT_ONCE)
          .meaning("A node replied with another value than it received, or refused the request.")
          .basis(
              new Requirement(
                  Source.statement("1"),
                  "Return the value of each `echo` request unchanged, and refuse none."))
          .checkedByMaelstrom()
          .declare();

  @Override
  public Findings check(History history, EndState endState) {
    Findings findings = new Findings();
    for (Operation operation : history.operations()) {
      if (isWrong(operation)) {
        findings.add(WRONG_ECHO, new WrongEcho(operation));
      }
    }
    return findings;
  }

  /**
   * Returns whether a node echoed a different value or refused the request, both of which Maelstrom
   * rejects. A refusal by a node that was down is excused, because that node may not have received
   * {@code init} yet.
   */
  private static boolean isWrong(Operation operation) {
    if (operation.isOk()) {
      Json sent = Json.of(operation.request(Echo.class).echo());
      return !sent.equals(operation.result(EchoOk.class).echo());
    }
    return operation.isRefused() && !operation.wasNodeDown();
  }

  /** Evidence that a node refused an echo request or replied with a different value. */
  record WrongEcho(Operation operation) implements Evidence {
    @Override
    public String summary() {
      return operation + ", but must return the string that it received";
    }

    @Override
    public List<Operation> operations() {
      return List.of(operation);
    }
  }
}
