package dev.glomers.session.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.output.page.RunAddress;
import dev.glomers.output.page.SimulatedRun;
import dev.glomers.part.Parts;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ServedRunTest {
  private static final String FAILING =
      "part=3b&solution=textbook-local-broadcast&node-count=3&time-limit=1&rate=5&recovery=1";

  @Test
  void noDiagramIsComputedAfterTheBrowserHasDisconnected() {
    SimulatedRun failing = SimulatedRun.of(RunAddress.parse(FAILING), Parts.find()::get);
    List<String> lines = new ArrayList<>();
    String announcement = "[\"explaining\",0]";
    new ServedRun(failing, line -> lines.add(line) && !lines.contains(announcement)).stream();
    assertThat(lines.subList(lines.indexOf(announcement) + 1, lines.size())).containsOnly("");
  }
}
