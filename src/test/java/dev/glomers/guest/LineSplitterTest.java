package dev.glomers.guest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LineSplitterTest {
  private final LineSplitter splitter = new LineSplitter(5);
  private final List<String> lines = new ArrayList<>();

  private void keep(LineSplitter.Line line) {
    lines.add(line.text());
  }

  @Test
  void linesDoNotDependOnTheDivisionIntoWrites() {
    for (byte each : "caf\u00e9\n\nend\n".getBytes(UTF_8)) {
      splitter.add(new byte[] {each, 'x'}, 1, this::keep);
    }
    splitter.finish(this::keep);
    assertThat(lines).containsExactly("caf\u00e9", "", "end");
  }

  @Test
  void lineWithoutANewlineWaitsForTheEndOfTheOutput() {
    splitter.add("a\nb\nrest".getBytes(UTF_8), 8, this::keep);
    assertThat(splitter.unterminatedLine()).isEqualTo("rest");
    splitter.finish(this::keep);
    assertThat(lines).containsExactly("a", "b", "rest");
  }

  @Test
  void onlyTheBeginningOfALongLineIsKept() {
    splitter.add("0123456789\nab\n".getBytes(UTF_8), 14, this::keep);
    assertThat(lines).containsExactly("012345", "ab");
  }
}
