package dev.glomers.guest.go;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Requires;
import dev.glomers.Tool;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Tests the search in a module's memory that {@code go-image.mjs} does. */
@Requires(Tool.NODE)
class GoImageTest {
  /** The word 0x1200 also appears one byte before the word 0x12, at the address 7. */
  private static final String SCRIPT =
      """
      import(process.argv[1]).then(({ GoImage }) => {
        const memory = BigUint64Array.of(0n, 0x12n, 0n, 0x1200n).buffer;
        console.log(String(new GoImage(memory).findWords(0x1200)));
      })
      """;

  @Test
  void wordIsFoundOnlyAtAnAlignedAddress() throws IOException {
    Path script = Path.of("src/workbench/resources/dev/glomers/guest/go/go-image.mjs");
    Process node = new ProcessBuilder("node", "-e", SCRIPT, script.toUri().toString()).start();

    assertThat(new String(node.getInputStream().readAllBytes(), UTF_8)).isEqualTo("24\n");
  }
}
