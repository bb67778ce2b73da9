package dev.glomers.browser;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.impl.driver.Driver;
import dev.glomers.page.RunAddress;
import dev.glomers.page.SimulatedRun;
import dev.glomers.part.Parts;
import dev.glomers.simulation.fault.Faults;
import dev.glomers.simulation.network.JsonLinesTrace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The page's simulator against the JVM's, byte for byte. {@code -Dseeds=20} compares more. */
class SimulatorIT {
  private static final String SMALL = "v=2&time-limit=4&rate=20&recovery=4&part=";
  private static Process node;

  @BeforeAll
  static void start() throws IOException {
    // Playwright brings a Node.js that is new enough for WebAssembly GC.
    String program =
        Driver.ensureDriverInstalled(Map.of(), false).createProcessBuilder().command().get(0);
    node =
        new ProcessBuilder(program, "src/browser-test/simulate.js", "target/glomers.html")
            .redirectErrorStream(true)
            .start();
  }

  @AfterAll
  static void stop() {
    node.destroy();
  }

  static Stream<String> addresses() {
    String faults = "&nemesis-interval=1&latency=30&nemesis=" + String.join(",", Faults.names());
    List<String> all = new ArrayList<>();
    for (String part : Parts.find().names()) {
      all.add(SMALL + part + "&nemesis=none");
      all.add(SMALL + part + faults + "&latency-dist=exponential");
      all.add(SMALL + part + faults + "&latency-dist=uniform&node-count=3&glomers.durability=disk");
    }
    // Long enough for Raft's snapshots
    all.add(
        "part=lin-kv&rate=200&concurrency=10n&time-limit=15&nemesis=kill,partition&nemesis-interval=3");
    all.add(SMALL + "4&glomers.gossip.interval=1.5s&do=3.5+kill+n0&do=4+cut+n1+n2&do=3+lose+n1+n0");
    all.add(
        SMALL + "3c&do=4+ask+n1+{\"type\":\"broadcast\",\"message\":[1.5,\"%C3%A9%F0%9F%8D%8E\"]}");
    return IntStream.rangeClosed(1, Integer.getInteger("seeds", 1))
        .boxed()
        .flatMap(seed -> all.stream().map(address -> address + "&seed=" + seed));
  }

  @ParameterizedTest
  @MethodSource("addresses")
  void theTraceIsTheSame(String address) throws IOException {
    List<String> lines = new ArrayList<>();
    SimulatedRun run = onTheJvm(address);
    run.simulation().run(run.seed(), new JsonLinesTrace(lines::add));
    assertSame(inNode("trace", address), lines);
  }

  @ParameterizedTest
  @MethodSource("addresses")
  void thePageIsToldTheSame(String address) throws IOException {
    List<String> lines = new ArrayList<>();
    onTheJvm(address).streamTo(lines::add);
    assertSame(inNode("run", address), lines);
  }

  @ParameterizedTest
  @CsvSource({
    "part=3x, no part 3x",
    "part=3c&rate=many, rate: not a number",
    "part=3b&node-count=100000, is 1500",
    "part=3c&glomers.colour=red, glomers.colour: no such property",
    "part=3c&glomers.gossip.interval=soon, interval: cannot be soon"
  })
  void aWrongAddressIsRefusedInWords(String address, String words) throws IOException {
    assertThat(inNode("run", address))
        .singleElement()
        .asString()
        .startsWith("[\"failed\"")
        .contains(words);
  }

  private static SimulatedRun onTheJvm(String address) {
    return SimulatedRun.of(RunAddress.parse(address), name -> Parts.find().matching(name).get(0));
  }

  private static List<String> inNode(String function, String address) throws IOException {
    node.outputWriter(UTF_8).append(function + " " + address + "\n").flush();
    return node.inputReader(UTF_8).lines().takeWhile(line -> !line.equals(".")).toList();
  }

  /** Shows only the first line that differs. */
  private static void assertSame(List<String> actual, List<String> expected) {
    for (int i = 0; i < Math.min(actual.size(), expected.size()); i++) {
      assertThat(actual.get(i)).isEqualTo(expected.get(i));
    }
    assertThat(actual.size()).isPositive().isEqualTo(expected.size());
  }
}
