package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.glomers.Requires;
import dev.glomers.Tool;
import dev.glomers.guest.GoNodes;
import dev.glomers.output.page.ListenAddress;
import dev.glomers.session.nodes.SimulatedModule;
import dev.glomers.session.watch.ServedModule;
import dev.glomers.session.watch.WatchSession;
import dev.glomers.spec.UserProgram;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the server of {@code glomers watch} with a user's module. */
class WatchModuleTest extends WatchServerFixture {
  private static final String TEST = "part=3a&v=6&time-limit=2&rate=10&recovery=1";

  private ServedModule served;

  /** Replaces the server with one that has a program, and returns the address of its test. */
  private String serve(UserProgram program) throws IOException {
    SimulatedModule module = SimulatedModule.build(program);
    served = new ServedModule(module);
    server.close();
    server = WatchSession.serve(ListenAddress.DEFAULT, served, /* started= */ Map.of());
    return TEST + "&module=" + module.sha256();
  }

  @AfterEach
  void closeModule() {
    if (served != null) {
      served.close();
    }
  }

  @Test
  @Requires({Tool.GO, Tool.NODE})
  void injectedKillRestartsTheModuleAndLeavesThePastUnchanged() throws IOException {
    UserProgram program =
        new UserProgram(GoNodes.moduleFile(), UserProgram.Kind.FILE, null, List.of("durable"));
    String address = serve(program);
    List<JsonNode> plain = run(address);
    List<JsonNode> killed = run(address + interventions("1.5 kill n0", "1.6 start n0"));

    assertThat(before(1.4, killed)).isEqualTo(before(1.4, plain));
    assertThat(last(plain, "logged", "n0").toString()).contains("found 0 segments");
    assertThat(last(killed, "logged", "n0").toString()).contains("found 1 segments");
  }

  @Test
  @Requires({Tool.GO, Tool.NODE})
  void addressOfAnotherModuleIsRefused() throws IOException {
    serve(new UserProgram(GoNodes.moduleFile(), UserProgram.Kind.FILE, null, List.of("durable")));

    HttpResponse<String> response = get("run?" + TEST + "&module=0123456789ab");

    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body()).contains("another node", "--replay");
  }

  @Test
  @Tag("long")
  @Requires({Tool.GO, Tool.NODE})
  void sameAddressRunsTheEditOrShowsWhyItDoesNotCompile(@TempDir Path project) throws IOException {
    String source = "package main\nfunc main() { println(%s) }\n";
    Path main = Files.writeString(project.resolve("main.go"), source.formatted("1111"));
    String address = serve(new UserProgram(main, UserProgram.Kind.GO, null, List.of()));
    assertThat(first(run(address), "logged").toString()).contains("1111");

    Files.writeString(main, source.formatted("misspelled"));
    assertThat(get("run?" + address).body()).contains("undefined: misspelled");

    Files.writeString(main, source.formatted("2222"));
    assertThat(first(run(address), "logged").toString()).contains("2222");
  }

  @Test
  @Tag("long")
  @Requires({Tool.GO, Tool.NODE})
  void addressOfAnEditOpensBeforeTheServerHasRunThatEdit(@TempDir Path project) throws IOException {
    String source = "package main\nfunc main() { println(%s) }\n";
    Path main = Files.writeString(project.resolve("main.go"), source.formatted("1111"));
    UserProgram program = new UserProgram(main, UserProgram.Kind.GO, null, List.of());
    serve(program);

    Files.writeString(main, source.formatted("2222"));
    try (SimulatedModule edited = SimulatedModule.build(program)) {
      List<JsonNode> run = run(TEST + "&module=" + edited.sha256());
      assertThat(first(run, "logged").toString()).contains("2222");
    }
  }

  @Test
  @Requires({Tool.GO, Tool.NODE})
  void goalsOfTheTunedSolutionDoNotApplyToAModule() throws IOException {
    String test = TEST + "&glomers.part.goal.msgs-per-op=0.125";
    String address =
        serve(
            new UserProgram(GoNodes.moduleFile(), UserProgram.Kind.FILE, null, List.of("durable")));

    assertThat(first(run(test), "end").toString()).contains("\"0.125\"]");
    assertThat(first(run(address.replace(TEST, test)), "end").toString()).doesNotContain("0.125");
  }

  @Test
  void serverWithoutAModuleRefusesTheAddressOfAModule() {
    HttpResponse<String> response = get("run?" + TEST + "&module=abc");
    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body()).contains("--go", "--bin");
  }
}
