package dev.glomers.output.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.support.text.ShellWords;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class CommandLayoutTest {
  private final Layout layout = new Layout(40);

  @Test
  void shortCommandStaysBesideItsLabel() {
    assertThat(CommandLayout.labeled("run:", "glomers parts", layout))
        .containsExactly("  run: glomers parts");
  }

  @Test
  void longCommandKeepsEachOptionBesideItsValue() {
    assertThat(CommandLayout.labeled("run:", "glomers simulate 3c --rate 20 --seed 1234", layout))
        .containsExactly("  run:", "    glomers simulate 3c --rate 20 \\", "      --seed 1234");
  }

  @Test
  void shellReadsTheSameArgumentsAtEveryWidth() throws IOException {
    List<String> arguments =
        List.of("--bin", "/long".repeat(20), "it's $HOME  \\ \"x\" ".repeat(6), "", "'".repeat(30));
    String doubleQuoted = "it's a b ".repeat(9);
    String command =
        arguments.stream().map(ShellWords::quote).collect(Collectors.joining(" "))
            + " \"%s\"".formatted(doubleQuoted);
    StringBuilder script = new StringBuilder();
    StringBuilder expected = new StringBuilder();
    for (int width = 30; width < 60; width++) {
      List<String> lines = CommandLayout.wrap("  ", "printf '%s\\n' " + command, new Layout(width));
      assertThat(lines.stream().mapToInt(String::length).max().orElseThrow())
          .isLessThanOrEqualTo(width);
      script.append(String.join("\n", lines)).append('\n');
      expected.append(String.join("\n", arguments) + "\n" + doubleQuoted + "\n");
    }
    Process shell = new ProcessBuilder("sh", "-c", script.toString()).start();
    assertThat(new String(shell.getInputStream().readAllBytes(), UTF_8))
        .isEqualTo(expected.toString());
  }
}
