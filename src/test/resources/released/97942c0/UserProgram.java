import dev.glomers.part.OfficialTest;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.Tuple;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import java.util.Optional;

/** A user's program that compiles and runs with release 97942c0. It must never be edited. */
public class UserProgram implements Runnable {
  record Echo(String type, long msgId, Json echo) {}

  record Reply(String type, long inReplyTo, Json echo) {}

  record Entry(String key, Optional<Long> from, Optional<Long> to) implements Tuple {}

  /** Reads and writes the reserved fields itself. */
  static class ExplicitEcho implements Challenge {
    @Override
    public void start(Cluster cluster, Handlers on) {
      on.request(Echo.class, echo -> new Reply(echo.type() + "_ok", echo.msgId(), echo.echo()));
    }
  }

  @Override
  public void run() {
    OfficialTest test = OfficialTest.of("echo").nodeCount(1).timeLimit(1).rate(20).build();
    Run run = Simulation.of(test, node -> new ExplicitEcho()).withOrigins().run(1);
    require(run.valid() && run.operations() > 0, "the run is valid: " + run.anomalies());

    Entry entry = new Entry("k", Optional.empty(), Optional.empty());
    require(Json.of(entry).toString().equals("[\"k\"]"), "a tuple omits its empty end");
    require(Json.of(entry).as(Entry.class).equals(entry), "a short tuple is read");
    require(Json.of("1.5").as(Double.class) == 1.5, "the mapper coerces a string");
  }

  private static void require(boolean holds, String expectation) {
    if (!holds) {
      throw new AssertionError(expectation);
    }
  }
}
