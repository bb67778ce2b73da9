import dev.glomers.part.OfficialTest;
import dev.glomers.protocol.Json;
import dev.glomers.runtime.Challenge;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;

/** A user's program that compiles and runs with release 25718fe. It must never be edited. */
public class UserProgram implements Runnable {
  record Echo(Json echo) {}

  record EchoOk(Json echo) {}

  @Override
  public void run() {
    Challenge challenge =
        (cluster, on) -> on.request(Echo.class, echo -> new EchoOk(Json.ofPayload(echo.echo())));
    OfficialTest test = OfficialTest.of("echo").nodeCount(1).timeLimit(1).rate(20).build();
    Run run =
        Simulation.of(test, node -> challenge)
            .limitingEventsPerSecond(10_000)
            .withDetailsOnlyAt(timeNanos -> timeNanos > 0)
            .run(1);
    if (!run.valid() || run.operations() == 0) {
      throw new AssertionError("the run is valid: " + run.anomalies());
    }
  }
}
