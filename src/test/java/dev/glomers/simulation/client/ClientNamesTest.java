package dev.glomers.simulation.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.history.Operation;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.NodeFactory;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Tests which client sends a thread's requests after a timeout. */
class ClientNamesTest {
  private static final OfficialTest ONE_CLIENT =
      OfficialTest.of("unique-ids").nodeCount(1).timeLimit(7).build();

  private final List<String> requests = new ArrayList<>();

  record Generate() {}

  record GenerateOk(int id) {}

  @Test
  void clientKeepsItsNameAndItsMessageIdsWhereMaelstromKeepsIt() {
    Run run = runWithUnansweredFirstRequest(ONE_CLIENT);

    assertThat(requests).startsWith("c2 1", "c2 2", "c2 3");
    assertThat(run.history().orElseThrow().operations())
        .map(Operation::process)
        .startsWith(0, 1, 1);
  }

  @Test
  void optionOpensANewClient() {
    runWithUnansweredFirstRequest(ONE_CLIENT.but().with(TestOption.NEW_CLIENTS, true).build());

    assertThat(requests).startsWith("c2 1", "c3 1", "c3 2");
  }

  private Run runWithUnansweredFirstRequest(OfficialTest test) {
    AtomicInteger count = new AtomicInteger();
    NodeFactory nodes =
        node ->
            (cluster, on) ->
                on.request(
                    Generate.class,
                    unused ->
                        count.incrementAndGet() == 1
                            ? new CompletableFuture<GenerateOk>()
                            : new GenerateOk(count.get()));
    Trace collector =
        new Trace() {
          @Override
          public void sent(long timeNanos, Packet packet) {
            if ("generate".equals(packet.message().type())) {
              requests.add(packet.src() + " " + packet.message().msgId());
            }
          }
        };
    return Simulation.of(test, nodes).run(1, collector);
  }
}
