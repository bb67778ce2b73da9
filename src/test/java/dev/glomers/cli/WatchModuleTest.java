package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.glomers.Requires;
import dev.glomers.Tool;
import dev.glomers.guest.GoNodes;
import dev.glomers.output.page.ListenAddress;
import dev.glomers.session.nodes.SimulatedModule;
import dev.glomers.session.watch.WatchSession;
import dev.glomers.spec.UserProgram;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the server of {@code glomers watch} with a user's module. */
class WatchModuleTest extends WatchServerFixture {
  private static final String ADDRESS = "part=3a&module=abc&time-limit=2&rate=10&recovery=1";

  @Test
  @Requires({Tool.GO, Tool.NODE})
  void injectedKillRestartsTheModuleAndLeavesThePastUnchanged() throws IOException {
    UserProgram program =
        new UserProgram(GoNodes.moduleFile(), UserProgram.Kind.FILE, null, List.of("durable"));
    try (SimulatedModule module = SimulatedModule.build(program)) {
      server.close();
      server = WatchSession.serve(ListenAddress.DEFAULT, module.toView(), /* started= */ Map.of());
      List<JsonNode> plain = run(ADDRESS);
      List<JsonNode> killed = run(ADDRESS + interventions("1.5 kill n0", "1.6 start n0"));

      assertThat(before(1.4, killed)).isEqualTo(before(1.4, plain));
      assertThat(last(plain, "logged", "n0").toString()).contains("found 0 segments");
      assertThat(last(killed, "logged", "n0").toString()).contains("found 1 segments");
    }
  }

  @Test
  void serverWithoutAModuleRefusesTheAddressOfAModule() {
    HttpResponse<String> response = get("run?" + ADDRESS);
    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body()).contains("--go", "--bin");
  }
}
