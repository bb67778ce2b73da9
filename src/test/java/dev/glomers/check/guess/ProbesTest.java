package dev.glomers.check.guess;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.check.guess.Probes.Probe;
import dev.glomers.session.WorkloadDetector.Reactions;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.concurrent.Tasks;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ProbesTest {
  @Test
  void endlessProbeEndsTheSearchAndIsNamed() throws IOException {
    List<String> notices = new ArrayList<>();
    Prober endless = (program, parts) -> Tasks.await(new CompletableFuture<Reactions>());
    Probes probes = new Probes(List.of(), endless, notices::add, Duration.ZERO);

    for (String name : List.of("./polling.py", "./next.py")) {
      UserProgram script = new UserProgram(Path.of(name), UserProgram.Kind.FILE, null, List.of());
      assertThat(probes.run(script, List.of("1"))).contains(Probe.NOTHING);
    }

    assertThat(notices).singleElement().asString().contains("out of time", "polling.py");
  }
}
