package dev.glomers.workload.echo;

import static us.bpsm.edn.Keyword.newKeyword;

import dev.glomers.protocol.Json;
import dev.glomers.simulation.workload.Evidence;
import dev.glomers.simulation.workload.History;
import dev.glomers.simulation.workload.JepsenForm;
import dev.glomers.simulation.workload.Operation;
import dev.glomers.workload.Checker;
import dev.glomers.workload.Client;
import dev.glomers.workload.Connection;
import dev.glomers.workload.EndState;
import dev.glomers.workload.Findings;
import dev.glomers.workload.Workload;
import dev.glomers.workload.WorkloadContext;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import us.bpsm.edn.Keyword;

/**
 * The {@code echo} workload (challenge 1) and its checker. A node must reply to each request with
 * the string that the request contains.
 */
public final class EchoWorkload implements Workload, Checker {
  private static final int DISTINCT_PAYLOADS = 128;

  private final WorkloadContext context;

  public EchoWorkload(WorkloadContext context) {
    this.context = context;
  }

  public record Echo(String echo) implements JepsenForm {
    @Override
    public Object invocationValue() {
      return echo;
    }

    @Override
    public Object completionValue(Object result) {
      Json echoed = ((EchoOk) result).echo();
      Map<Keyword, @Nullable Object> reply = new LinkedHashMap<>();
      reply.put(newKeyword("type"), "echo_ok");
      reply.put(newKeyword("echo"), JepsenForm.toPlainValue(echoed));
      return reply;
    }
  }

  public record EchoOk(Json echo) {}

  @Override
  public Record nextOperation(int thread, long nowNanos) {
    return new Echo("Please echo " + context.random().nextInt(DISTINCT_PAYLOADS));
  }

  @Override
  public Client openClient(Connection connection) {
    return operation -> connection.call(operation, EchoOk.class);
  }

  @Override
  public Checker checker() {
    return this;
  }

  @Override
  public Findings check(History history, EndState endState) {
    Findings findings = new Findings(Set.of("wrong-echo"));
    for (Operation operation : history.operations()) {
      if (isWrong(operation)) {
        findings.add("wrong-echo", new WrongEcho(operation));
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
