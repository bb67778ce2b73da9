package dev.glomers.browser;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.microsoft.playwright.impl.driver.Driver;
import dev.glomers.Suite;
import dev.glomers.browser.build.MapperUsage;
import dev.glomers.output.page.RunAddress;
import dev.glomers.output.page.SimulatedRun;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.simulation.fault.Fault;
import dev.glomers.simulation.fault.NodeKind;
import dev.glomers.simulation.network.JsonLinesTrace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that the WebAssembly simulator, run in Node.js, produces exactly the same output as the
 * simulator on the JVM. Each run uses one seed by default; {@code -Dseeds=20} compares more.
 */
class SimulatorIT {
  /** The start of the address of a short run, to which a part's name is appended. */
  private static final String SHORT_RUN = "v=2&time-limit=4&rate=20&recovery=4&part=";

  private static Process nodeJs;

  @BeforeAll
  static void startNodeJs() throws IOException {
    // Playwright includes a Node.js that is new enough for WebAssembly GC.
    String program =
        Driver.ensureDriverInstalled(Map.of(), false).createProcessBuilder().command().get(0);
    nodeJs =
        new ProcessBuilder(program, "src/browser-test/simulate.js", "target/glomers.html")
            .redirectErrorStream(true)
            .start();
  }

  @AfterAll
  static void stopNodeJs() {
    nodeJs.destroy();
  }

  static Stream<String> addresses() {
    String faults =
        "&nemesis-interval=1&latency=30&nemesis=" + String.join(",", Fault.idsFor(NodeKind.JAVA));
    List<String> addresses = new ArrayList<>();
    for (String part : Parts.find().withWorkload().stream().map(Part::name).toList()) {
      addresses.add(SHORT_RUN + part + "&nemesis=none");
      addresses.add(SHORT_RUN + part + faults + "&latency-dist=exponential");
      addresses.add(
          SHORT_RUN + part + faults + "&latency-dist=uniform&node-count=3&glomers.durability=disk");
    }
    for (Part part : Parts.find().matching("all")) {
      if (part.textbookChallenge().isPresent()) {
        addresses.add(SHORT_RUN + part.name() + faults + "&solution=textbook");
      }
    }
    // This run is long enough for seq-kv to discard old versions of a key.
    addresses.add("part=4&solution=textbook&rate=10&latency=100&nemesis=none");
    // This run is long enough for Raft to take snapshots.
    addresses.add(
        "part=lin-kv&rate=200&concurrency=10n&time-limit=15&nemesis=kill,partition&nemesis-interval=3");
    addresses.add(
        SHORT_RUN + "4&glomers.gossip.interval=1.5s&do=3.5+kill+n0&do=4+cut+n1+n2&do=3+lose+n1+n0");
    addresses.add(
        SHORT_RUN
            + "3c&do=4+ask+n1+{\"type\":\"broadcast\",\"message\":[1.5,\"%C3%A9%F0%9F%8D%8E\"]}");
    // The quick suite compares only one run of each part: the one with all faults and with disks.
    List<String> compared =
        Suite.choose(
            addresses.stream().filter(address -> address.endsWith("=disk")).toList(), addresses);
    return IntStream.rangeClosed(1, Integer.getInteger("seeds", 1))
        .boxed()
        .flatMap(seed -> compared.stream().map(address -> address + "&seed=" + seed));
  }

  @ParameterizedTest
  @MethodSource("addresses")
  @Tag("long")
  void browserBuildWritesTheSameTraceAsTheJvm(String address) throws IOException {
    List<String> lines = new ArrayList<>();
    SimulatedRun run = jvmRunAt(address);
    run.simulation().run(run.seed(), new JsonLinesTrace(lines::add));
    assertSameLines(callWebAssembly("trace", address), lines);
  }

  @ParameterizedTest
  @MethodSource("addresses")
  void browserBuildSendsTheVisualizerTheSameEventsAsTheJvm(String address) throws IOException {
    List<String> lines = new ArrayList<>();
    jvmRunAt(address).streamTo(lines::add);
    assertSameLines(callWebAssembly("run", address), lines);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "3c&solution=textbook-flooding&nemesis=none&do=3.5+cut+n1&do=5+kill+n0",
        "4&solution=textbook-read-write-counter&latency=100",
        "5b&solution=textbook-local-log"
      })
  void browserBuildDrawsTheSameDiagramOfAFailureAsTheJvm(String failingPart) throws IOException {
    List<String> lines = new ArrayList<>();
    jvmRunAt(SHORT_RUN + failingPart).streamTo(lines::add);
    assertThat(lines).anyMatch(line -> line.startsWith("[\"explained\""));
    assertSameLines(callWebAssembly("run", SHORT_RUN + failingPart), lines);
  }

  @ParameterizedTest
  @CsvSource({
    "part=3x, unknown part: 3x",
    "part=lin-kv&solution=textbook, lin-kv has no textbook solution",
    "part=3c&solution=flooding, flooding is no challenge",
    "part=3c&rate=many, rate: not a number",
    "part=3b&node-count=100000, Lower --node-count",
    "part=3c&glomers.colour=red, glomers.colour: no such property",
    "part=3c&glomers.gossip.interval=soon, interval: cannot be soon"
  })
  void invalidAddressIsRejectedWithAnExplanation(String address, String expectedMessage)
      throws IOException {
    assertThat(callWebAssembly("run", address))
        .singleElement()
        .asString()
        .startsWith("[\"failed\"")
        .contains(expectedMessage);
  }

  private static SimulatedRun jvmRunAt(String address) {
    return SimulatedRun.of(RunAddress.parse(address), name -> Parts.find().matching(name).get(0));
  }

  /** Calls an exported function of the WebAssembly simulator, and returns its output. */
  private static List<String> callWebAssembly(String function, String address) throws IOException {
    nodeJs.outputWriter(UTF_8).append(function + " " + address + "\n").flush();
    return nodeJs.inputReader(UTF_8).lines().takeWhile(line -> !line.equals(".")).toList();
  }

  /** Asserts that the lists are equal and not empty, reporting only the first differing line. */
  private static void assertSameLines(List<String> actual, List<String> expected) {
    // The build warns about a user's challenge that needs the mapper. No built-in one may need it.
    assumeFalse(
        actual.stream().anyMatch(line -> line.contains("needs Jackson's mapper"))
            && !MapperUsage.ofChallenges().describe().isEmpty(),
        "the browser cannot run this part");
    for (int i = 0; i < Math.min(actual.size(), expected.size()); i++) {
      assertThat(actual.get(i)).isEqualTo(expected.get(i));
    }
    assertThat(actual.size()).isPositive().isEqualTo(expected.size());
  }
}
