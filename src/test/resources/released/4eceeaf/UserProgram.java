import dev.glomers.part.OfficialTest;
import dev.glomers.protocol.Json;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import java.util.concurrent.CompletableFuture;

/** A user's program that compiles and runs with release 4eceeaf. It must never be edited. */
public class UserProgram implements Runnable {
  record Echo(Json echo) {}

  record EchoOk(Json echo) {}

  private boolean hasRunExitTask;

  /** Registers a task for its exit, which a simulated node never reaches. */
  class EchoWithExitTask implements Challenge {
    @Override
    public void start(Cluster cluster, Handlers on) {
      on.request(Echo.class, echo -> new EchoOk(echo.echo()));
      on.beforeExit(
          "say goodbye",
          () -> {
            hasRunExitTask = true;
            return CompletableFuture.completedFuture(true);
          });
    }
  }

  @Override
  public void run() {
    OfficialTest test = OfficialTest.of("echo").nodeCount(1).timeLimit(1).rate(20).build();
    Run run = Simulation.of(test.withOnlyMaelstromOptions(), node -> new EchoWithExitTask()).run(1);
    require(run.valid() && run.operations() > 0, "the run is valid: " + run.anomalies());
    require(!hasRunExitTask, "a simulated node runs no task before its exit");
  }

  private static void require(boolean holds, String expectation) {
    if (!holds) {
      throw new AssertionError(expectation);
    }
  }
}
