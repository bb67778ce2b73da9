package dev.glomers.manual;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.history.Anomaly;
import dev.glomers.part.OfficialTest;
import dev.glomers.runtime.MessageBus;
import dev.glomers.simulation.NodeFactory;
import dev.glomers.simulation.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;

/** The examples that are the body of a faulty request handler. */
final class HandlerExample {
  private static final Path SOURCE =
      Path.of("src/test/java/dev/glomers/manual/HandlerExample.java");

  record Generate() {}

  record Ts() {}

  record TsOk(long ts) {}

  private HandlerExample() {}

  private static Object block(MessageBus bus) {
    return bus.request("lin-tso", new Ts(), TsOk.class).toCompletableFuture().join();
  }

  private static Object returnNumber(MessageBus bus) {
    return bus.request("lin-tso", new Ts(), TsOk.class).thenApply(TsOk::ts);
  }

  /** Asserts that this class contains the example's lines, and simulates a node with them. */
  static List<Anomaly> run(List<String> lines) throws IOException {
    assertThat(Files.readString(SOURCE)).as("the source of %s", SOURCE).contains(lines);
    Function<MessageBus, Object> handler =
        lines.get(0).contains("join()") ? HandlerExample::block : HandlerExample::returnNumber;
    NodeFactory nodes =
        node -> (cluster, on) -> on.request(Generate.class, request -> handler.apply(node.bus()));
    OfficialTest test = OfficialTest.of("unique-ids").nodeCount(1).rate(10).timeLimit(2).build();
    return Simulation.of(test, nodes).run(1).anomalies();
  }
}
