package dev.glomers.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Playwright;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The page, as people use it. */
class PageIT {
  private static final String CALM = "&v=2&rate=10&latency=60&nemesis=none&time-limit=4";
  private static final Path RELEASED = Path.of("src/test/resources/released/bb1b943");

  private static Playwright driver;
  private static Browser chromium;

  private Tab tab;
  private final List<Process> started = new ArrayList<>();
  @TempDir Path directory;

  @BeforeAll
  static void launch() {
    driver = Tab.driver();
    chromium = Tab.chromium(driver);
  }

  @AfterAll
  static void quit() {
    driver.close();
  }

  @BeforeEach
  void open() {
    tab = new Tab(chromium);
  }

  @AfterEach
  void close() {
    started.forEach(Process::destroy);
    tab.close();
  }

  @Test
  void itIsOneSmallFile() throws IOException {
    assertThat(Files.size(Tab.FILE)).isLessThanOrEqualTo(1_000_000);
  }

  @Test
  void aFirstVisitEndsInALinkThatWatchOpensToo() throws IOException {
    Object run = visit(tab);
    tab.open(addressOf(glomers("watch", tab.copiedBy("#link"))));
    assertThat(tab.run()).isEqualTo(run);
  }

  @Test
  void aFirstVisitInFirefox() {
    try (Browser firefox =
            Tab.firefox(driver).orElseGet(() -> abort("no firefox-esr on the path"));
        Tab other = new Tab(firefox)) {
      Object run = visit(other);
      tab.open(other.copiedBy("#link"));
      assertThat(tab.run()).isEqualTo(run);
    }
  }

  /** Choose, step, kill, cut, ask, follow, share, open again. */
  private static Object visit(Tab tab) {
    tab.page.navigate(Tab.FILE.toUri().toString());
    tab.page.getByText("Broadcast through a cut").click();
    tab.shows("#verdict.ok", "valid");
    tab.press("Home", "Shift+ArrowRight", "ArrowRight");
    tab.shows("#happenings", "the clients begin");
    tab.node("n1").click();
    tab.page.click("#kill");
    assertThat(tab.node("n1")).containsText("killed");
    tab.node("n3").click();
    tab.page.click("#cut");
    tab.shows("#cut", "Mend");
    tab.node("n0").click();
    tab.page.fill("#request", "{\"type\":\"broadcast\",\"message\":\"<b>pear\"}");
    tab.press("Enter");
    tab.shows("#verdict", "not checked");
    tab.page.click("#operations .value:has-text('<b>pear')");
    tab.shows(
        "#way",
        "n0 has it first",
        "n2, n4 get it from n0",
        "from n0 to n3 is lost with it (cut n3)");
    tab.press("Shift+ArrowRight", "Shift+ArrowRight");
    tab.shows("#whereabouts", "Still without it: n1, n3.");
    Object run = tab.run();
    tab.open(tab.copiedBy("#link"));
    tab.shows("#whereabouts", "Still without it: n1, n3.");
    assertThat(tab.run()).isEqualTo(run);
    return run;
  }

  @Test
  void aSlipStandsBesideItsTextAndChangesNothing() {
    tab.open("part=3c" + CALM + "&at=4");
    Object before = tab.run();
    tab.node("n0").press("Enter");
    tab.shows("#name", "n0");
    tab.press("o");
    tab.page.keyboard().type("{\"type\":\"broadcast\",\"message\":7\n");
    tab.shows("#slip", "not JSON");
    assertThat(tab.run()).isEqualTo(before);
    tab.page.keyboard().type("}\n");
    tab.shows("#happenings", "by hand: ask n0");
    assertThat(tab.page.locator("#request")).isFocused();
  }

  @Test
  void keysAloneLoseAMessage() {
    tab.open("part=3c" + CALM + "&at=3");
    tab.page.focus("#help");
    tab.press("Tab", "Tab", "Enter", "Tab", "Shift+Enter", "l");
    tab.shows("#happenings", "by hand: lose n0 n1");
  }

  @Test
  void settingsAreRefusedInWordsOrRun() {
    tab.open("part=3c" + CALM + "&at=4");
    tab.page.click("#change");
    tab.page.fill("[name=node-count]", "few");
    tab.page.click("#apply");
    tab.shows("#refusal", "node-count", "few");
    tab.page.fill("[name=node-count]", "7");
    tab.page.check("[value=one-way]");
    tab.page.click("#apply");
    tab.shows("#about", "7 nodes", "one-way");
  }

  @ParameterizedTest
  @CsvSource({
    "4, n1, an interval is over",
    "5c, n0, an interval is over",
    "6c, n0, an interval is over",
    "txn-list-append, n0, because"
  })
  void aValueOfEachEngineIsFollowedThroughACut(String part, String node, String reason) {
    tab.open("part=" + part + CALM + "&do=3 cut n1&at=3.8");
    tab.node(node).click();
    tab.press("f");
    tab.shows("#way", "has it first", "is lost with it (cut n1)", "gets it from");
    tab.shows("#held", reason);
    tab.press("End");
    tab.shows("#whereabouts", "All nodes have it.");
  }

  @Test
  void aFollowerOfADeadLeaderIsExplained() {
    tab.open("part=lin-kv" + CALM + "&do=4 kill n0&at=4.1");
    tab.shows("#remark", "n1 has not noticed that n0 leads no more");
  }

  @Test
  void aNodeThatHasNotStartedIsNotKilled() {
    tab.open("part=3c" + CALM + "&at=0:0");
    assertThat(tab.node("n0")).containsText("not started");
  }

  @ParameterizedTest
  @CsvSource({"5b, 2", "3c, 5", "4, 9", "3d, 25", "3d, 60"})
  void nodesDoNotOverlapOnAPhone(String part, int nodes) {
    tab.page.setViewportSize(390, 844);
    tab.open("part=" + part + CALM + "&at=4&node-count=" + nodes);
    String overlaps =
        """
        cards => cards.map(card => card.getBoundingClientRect()).filter((a, i, all) => a.left < 0 || a.right > 390
          || all.some(b => a !== b && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom)).length
        """;
    assertThat(tab.page.locator(".node:not(.service)")).hasCount(nodes);
    assertThat(tab.page.locator(".node").evaluateAll(overlaps)).isEqualTo(0);
    assertThat(tab.page.evaluate("document.documentElement.scrollWidth")).isEqualTo(390);
  }

  @Test
  void aLinkThatCannotFinishIsRefusedWithTheLimit() {
    tab.page.navigate(Tab.FILE.toUri() + "#part=3b&node-count=100000");
    tab.shows("#failure", "--node-count", "1500");
  }

  @Test
  void aReleasedAddressOpens() throws IOException {
    tab.open(
        Files.readString(RELEASED.resolve("watch-address.txt")).strip().replaceFirst(".*#", ""));
    tab.shows("#time", "3.400 s");
    tab.shows("#tables", "kill n0", "cut n1 n2", "ask n1");
  }

  @Test
  void aSavedFailureOpensWhereItsValueIsLost() throws IOException {
    String text = Files.readString(RELEASED.resolve("failure-properties.json")) + "a remark {}\r\n";
    tab.page.navigate(Tab.FILE.toUri().toString());
    tab.page.setInputFiles(
        "#saved", Files.writeString(directory.resolve("failure.json"), text, UTF_16));
    tab.shows("#time", "5.907 s");
    tab.shows("#followed", "message=9", "No node has it", "is killed, and forgets it");
  }

  @Test
  void aReportShowsTheWholeRun() throws Exception {
    Path report = directory.resolve("report.html");
    glomers("simulate", "--replay", RELEASED + "/failure.json", "--report", report.toString())
        .waitFor();
    tab.open(report.toUri().toString());
    tab.shows("#verdict", "invalid");
    tab.shows(
        "#results",
        "One anomaly",
        "9 was known since",
        "msgs/op",
        "n0 is killed",
        "broadcast_ok",
        "--seed 17");
  }

  @Test
  void processesAreShownLiveAndAfterTheirTest() throws IOException {
    // Nodes that acknowledge values, and tell nobody within the test
    Path node =
        Files.writeString(
            directory.resolve("node"),
            "#!/bin/sh\nGLOMERS_GOSSIP_INTERVAL=1h GLOMERS_GOSSIP_CATCH_UP_DELAY=1h exec '%s'\n"
                .formatted(Path.of("target/nodes/3b-broadcast").toAbsolutePath()));
    assertThat(node.toFile().setExecutable(true)).isTrue();
    Process test =
        glomers(
            "test",
            "3b",
            "--bin=" + node,
            "--node-count=2",
            "--time-limit=2",
            "--recovery=0",
            "--seed=1",
            "--shrink=0s",
            "--watch");
    String address = addressOf(test);
    tab.open(address);
    assertThat(test.inputReader(UTF_8).lines().anyMatch(line -> line.contains("Ctrl-C"))).isTrue();
    tab.open(address);
    tab.press("End");
    tab.node("n1").click();
    tab.shows("#held", "last answer", "_ok");
    assertThat(tab.node("n1")).containsText("lacks 0");
  }

  private Process glomers(String... arguments) throws IOException {
    ProcessBuilder command = new ProcessBuilder(arguments).redirectErrorStream(true);
    command.command().add(0, "target/glomers");
    started.add(0, command.start());
    return started.get(0);
  }

  private static String addressOf(Process server) {
    String line =
        server
            .inputReader(UTF_8)
            .lines()
            .filter(each -> each.contains("http:"))
            .findFirst()
            .orElseThrow();
    return line.substring(line.indexOf("http:"));
  }
}
