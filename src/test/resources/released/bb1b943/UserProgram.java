import dev.glomers.part.OfficialTest;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.Message;
import dev.glomers.simulation.Clock;
import dev.glomers.simulation.NodeFactory;
import dev.glomers.simulation.Packet;
import dev.glomers.simulation.Platform;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.ServerNode;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.Trace;
import dev.glomers.simulation.World;
import dev.glomers.simulation.workload.Operation;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.SplittableRandom;

/** A user's program that compiles and runs with release bb1b943. It must never be edited. */
public class UserProgram implements Runnable {
  record Echo(Json echo) {}

  record EchoOk(Json echo) {}

  static class Counts implements Trace {
    int sent;
    int delivered;
    int completed;

    @Override
    public void sent(long timeNanos, Packet packet) {
      sent++;
    }

    @Override
    public void delivered(long timeNanos, Packet packet) {
      if ("echo_ok".equals(packet.message().type())) {
        delivered++;
      }
    }

    @Override
    public void completed(long timeNanos, Operation operation) {
      completed++;
    }
  }

  /** A node that writes its replies itself. */
  static class RawNode extends ServerNode {
    boolean closed;

    RawNode(String id, World world) {
      super(id, world);
    }

    @Override
    public void receive(Packet packet) {
      delivered(packet);
      Message request = packet.message();
      String echo = "echo".equals(request.type()) ? ",\"echo\":" + request.body(Echo.class).echo() : "";
      byte[] line =
          "{\"src\":\"%s\",\"dest\":\"%s\",\"body\":{\"type\":\"%s_ok\",\"in_reply_to\":%d%s}}\n"
              .formatted(id(), packet.src(), request.type(), request.msgId(), echo)
              .getBytes(StandardCharsets.UTF_8);
      send(packet.src(), line, line.length);
    }

    @Override
    protected void begin() {}

    @Override
    protected void end() {}

    @Override
    protected void halt() {}

    @Override
    protected void proceed() {}

    @Override
    protected void close() {
      closed = true;
    }
  }

  /** A platform on which n0 is a raw node and the others are simulated. */
  static class MixedPlatform implements Platform {
    final Platform simulated;
    RawNode raw;

    MixedPlatform(NodeFactory nodes) {
      simulated = Platform.simulating(nodes);
    }

    @Override
    public Clock clock() {
      return simulated.clock();
    }

    @Override
    public ServerNode node(String id, World world, SplittableRandom random) {
      if (!id.equals("n0")) {
        return simulated.node(id, world, random);
      }
      raw = new RawNode(id, world);
      return raw;
    }

    @Override
    public List<String> faults() {
      return List.of();
    }
  }

  @Override
  public void run() {
    NodeFactory nodes = with -> (cluster, on) -> on.request(Echo.class, echo -> new EchoOk(echo.echo()));
    OfficialTest test = OfficialTest.of("echo").nodeCount(2).timeLimit(2).rate(20).build();
    MixedPlatform platform = new MixedPlatform(nodes);
    Counts counts = new Counts();
    Trace trace = Trace.all(Trace.NONE, counts);

    Run run = Simulation.of(test, platform).run(1, trace);

    require(run.valid() && run.operations() > 0, "the run is valid: " + run.anomalies());
    require(counts.sent >= run.messages(), "the trace receives each message");
    require(counts.completed >= run.operations(), "the trace receives each operation");
    require(counts.delivered == counts.completed, "the trace receives each reply");
    require(platform.raw.closed, "the raw node is closed");
  }

  private static void require(boolean holds, String expectation) {
    if (!holds) {
      throw new AssertionError(expectation);
    }
  }
}
