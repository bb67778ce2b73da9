package dev.glomers.guest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Requires;
import dev.glomers.Tool;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the function {@code ownFunctionName} in the adapter of each language. */
@Requires(Tool.NODE)
class FunctionNamesTest {
  private static final String SCRIPT =
      "import(process.argv[1]).then((it) => console.log(it.ownFunctionName(process.argv[2])))";

  @ParameterizedTest
  @CsvSource({
    "go, main.gossip, main.gossip",
    "go, main.__Server_.run, main.(*Server).run",
    "go, main.main.gowrap1, a goroutine that main.main starts",
    "go, encoding_json.Marshal, ''",
    "rust, _ZN7counter4node6run_v217h2b552fbd2e5fa7c1E, counter::node::run_v2",
    "rust, _ZN4core3fmt5write17h2b552fbd2e5fa7c1E, ''"
  })
  void ownFunctionGetsItsNameInTheSource(String language, String inModule, String inSource)
      throws IOException {
    Path adapter = Path.of("src/workbench/resources/dev/glomers/guest", language, "adapter.mjs");
    Process node =
        new ProcessBuilder("node", "-e", SCRIPT, adapter.toUri().toString(), inModule).start();

    assertThat(new String(node.getInputStream().readAllBytes(), UTF_8)).isEqualTo(inSource + "\n");
  }
}
