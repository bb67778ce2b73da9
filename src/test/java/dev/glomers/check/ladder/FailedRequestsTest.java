package dev.glomers.check.ladder;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.check.ladder.PartResult.Passed;
import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.RpcException;
import dev.glomers.simulation.NodeFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what a pass says of the requests that a node has refused. */
class FailedRequestsTest {
  record Topology() {}

  record TopologyOk() {}

  record Broadcast(long message) {}

  record BroadcastOk() {}

  record Read() {}

  record ReadOk(List<Long> messages) {}

  @TempDir Path directory;

  /** Returns the caveats of a node that refuses the values that leave a remainder by 5. */
  private List<String> caveatsIfRefusing(int remainder) throws IOException {
    return caveatsIfFailing(remainder, ErrorCode.TEMPORARILY_UNAVAILABLE);
  }

  private List<String> caveatsIfFailing(int remainder, ErrorCode code) throws IOException {
    NodeFactory nodes =
        node ->
            (cluster, on) -> {
              List<Long> values = new ArrayList<>();
              on.request(Topology.class, request -> new TopologyOk());
              on.request(Read.class, request -> new ReadOk(List.copyOf(values)));
              on.request(
                  Broadcast.class,
                  request -> {
                    if (request.message() % 5 == remainder) {
                      throw new RpcException(code, "busy");
                    }
                    values.add(request.message());
                    return new BroadcastOk();
                  });
            };
    return ((Passed) new FactoryNodes(nodes).check("3a", directory)).caveats();
  }

  @Test
  void passNamesTheShareAndTheError() throws IOException {
    assertThat(caveatsIfRefusing(4))
        .singleElement()
        .asString()
        .matches("without any fault, (1|20).*% of the broadcast requests failed;.* 11 .*busy.*");
  }

  @Test
  void replyWithTheCodeOfATimeoutIsNotCalledATimeout() throws IOException {
    assertThat(caveatsIfFailing(4, ErrorCode.TIMEOUT))
        .singleElement()
        .asString()
        .endsWith("with error 0 (busy)");
  }

  @Test
  void passWithoutErrorsHasNoCaveat() throws IOException {
    assertThat(caveatsIfRefusing(-1)).isEmpty();
  }
}
