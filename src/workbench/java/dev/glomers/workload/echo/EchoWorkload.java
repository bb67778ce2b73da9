package dev.glomers.workload.echo;

import static us.bpsm.edn.Keyword.newKeyword;

import dev.glomers.history.JepsenForm;
import dev.glomers.protocol.Json;
import dev.glomers.workload.Checker;
import dev.glomers.workload.Client;
import dev.glomers.workload.Connection;
import dev.glomers.workload.Workload;
import dev.glomers.workload.WorkloadContext;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import us.bpsm.edn.Keyword;

/**
 * The {@code echo} workload (challenge 1). A node must reply to each request with the string that
 * the request contains.
 */
public final class EchoWorkload implements Workload {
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
    return new EchoChecker();
  }
}
