import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.part.TestOption;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.Message;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.Invariants;
import dev.glomers.runtime.Observed;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.TestCluster;
import dev.glomers.simulation.TestReply;
import dev.glomers.simulation.network.Clock;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.Trace;
import dev.glomers.simulation.world.Platform;
import dev.glomers.simulation.world.ServerNode;
import dev.glomers.simulation.world.World;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A user's program that compiles and runs with release 18dad6b. It must never be edited. */
public class UserProgram implements Runnable {
  record Echo(Json echo) {}

  record EchoOk(Json echo) {}

  static class CountingEcho implements Challenge, Observed {
    long echoes;

    @Override
    public void start(Cluster cluster, Handlers on) {
      on.request(
          Echo.class,
          echo -> {
            echoes++;
            return new EchoOk(echo.echo());
          });
    }

    @Override
    public void invariants(Invariants always) {
      always.grows("the number of echoes", echoes);
    }

    @Override
    public Map<String, ?> shows() {
      return Map.of("echoes", echoes);
    }
  }

  static class Counts implements Trace {
    int sent;

    @Override
    public void sent(long timeNanos, Packet packet) {
      sent++;
    }
  }

  /** A node that writes its replies itself. */
  static class RawNode extends ServerNode {
    RawNode(String id, World world) {
      super(id, world);
    }

    @Override
    public void receive(Packet packet) {
      world.delivered(packet);
      Message request = packet.message();
      String echo = "echo".equals(request.type()) ? ",\"echo\":" + request.body(Echo.class).echo() : "";
      byte[] line =
          "{\"src\":\"%s\",\"dest\":\"%s\",\"body\":{\"type\":\"%s_ok\",\"in_reply_to\":%d%s}}\n"
              .formatted(id(), packet.src(), request.type(), request.msgId(), echo)
              .getBytes(StandardCharsets.UTF_8);
      send(id(), packet.src(), line, line.length);
    }

    @Override
    protected void begin() {}

    @Override
    protected void end() {}

    @Override
    protected void halt() {}

    @Override
    protected void proceed() {}
  }

  static class RawPlatform implements Platform {
    @Override
    public Clock clock() {
      return new Clock();
    }

    @Override
    public ServerNode node(String id, World world) {
      return new RawNode(id, world);
    }

    @Override
    public List<String> faults() {
      return List.of();
    }
  }

  @Override
  public void run() {
    Part part = Parts.find().get("1-echo");
    OfficialTest test = part.tests().get(0).but().with(TestOption.TIME_LIMIT, 2).build();
    require(Simulation.of(part, test).run(1).valid(), "the part is valid");

    Counts counts = new Counts();
    Run run = Simulation.of(test, new RawPlatform()).run(1, Trace.all(Trace.NONE, counts));
    require(run.valid() && run.operations() > 0, "the run is valid: " + run.anomalies());
    require(counts.sent >= run.messages(), "the trace receives each message");

    TestCluster<CountingEcho> cluster = new TestCluster<>(2, with -> new CountingEcho());
    cluster.cut(0, 1);
    TestReply reply = cluster.request(1, new Echo(Json.of(7)));
    cluster.run(Duration.ofSeconds(1));
    require(reply.body(EchoOk.class).echo().equals(Json.of(7)), "the node echoes");
    require(cluster.node(1).challenge().echoes == 1, "the node counts");
  }

  private static void require(boolean holds, String expectation) {
    if (!holds) {
      throw new AssertionError(expectation);
    }
  }
}
