package dev.glomers.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Mouse;
import com.microsoft.playwright.assertions.LocatorAssertions;
import dev.glomers.Requires;
import dev.glomers.Tool;
import dev.glomers.browser.BrowserExtension.In;
import dev.glomers.output.files.OutputWriter;
import dev.glomers.output.page.Recording;
import dev.glomers.part.FixedTuning;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.spec.TestCases;
import dev.glomers.sweep.Sweep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** End-to-end tests that operate the visualizer in a real browser, with mouse and keyboard. */
@ExtendWith(BrowserExtension.class)
class PageIT {
  /** Address options for a short run without faults. */
  private static final String NO_FAULTS = "&v=2&rate=10&latency=60&nemesis=none&time-limit=4";

  private static final String FAILING_LOG =
      "part=5b&v=2&solution=textbook-local-log&time-limit=1&rate=2&key-count=1&concurrency=2&seed=15";

  private static final Path RELEASED = Path.of("src/test/resources/released/bb1b943");

  private final Tab tab;
  private final List<Process> processes = new ArrayList<>();
  @TempDir Path directory;

  PageIT(Tab tab) {
    this.tab = tab;
  }

  @AfterEach
  void stopProcesses() {
    processes.forEach(Process::destroy);
  }

  @Test
  void visualizerFileStaysWithinItsSizeLimit() throws IOException {
    assertThat(Files.size(Tab.VISUALIZER_FILE)).isLessThanOrEqualTo(1_600_000);
  }

  @Test
  void linkCopiedInTheBrowserOpensTheSameRunInGlomersWatch() throws IOException {
    Object run = takeTour(tab);
    tab.open(readUrlFrom(startGlomers("watch", tab.clickAndReadClipboard("#link"))));
    assertThat(tab.runSnapshot()).isEqualTo(run);
  }

  @Test
  void resultsSayWhyTheirTableHasMoreMessagesThanTheirFigure() {
    tab.open("part=lin-kv" + FixedTuning.addressParameters("lin-kv") + NO_FAULTS);

    int figure = sumOf(".card:has-text('messages between servers') b");
    int table = sumOf(".traffic td:text-is('servers') + td");
    assertThat(tab.page.textContent(".traffic"))
        .contains("sent " + (table - figure) + " of these messages after", "first " + figure);
    tab.assertShows(".card:has-text('messages between servers')", table + " in the whole run");
  }

  private int sumOf(String selector) {
    return tab.page.locator(selector).allTextContents().stream().mapToInt(Integer::parseInt).sum();
  }

  @Test
  void failureOpensAsItsDiagramAndTheAnimationFitsTheScreen() {
    tab.page.setViewportSize(1280, 800);
    tab.open(FAILING_LOG);
    tab.assertShows("#sequence svg", "inconsistent-offsets", "send_ok offset=0");
    assertThat(tab.page.locator("#stage")).isHidden();
    assertThat(tab.clickAndReadClipboard("#link")).contains("at=failure");

    tab.page.click("#toAnimation");
    tab.assertShows("#anomalies", "inconsistent-offsets");
    assertThat(tab.page.locator("#sequence")).isHidden();
    for (String selector : List.of("#anomalies", "#diagram")) {
      assertThat(tab.page.locator(selector))
          .isInViewport(new LocatorAssertions.IsInViewportOptions().setRatio(1));
    }
    assertThat(tab.clickAndReadClipboard("#link")).doesNotContain("at=failure");
  }

  @Test
  @Tag("long")
  void watchReplacesTheDiagramWithThatOfTheShrunkRun() throws IOException {
    tab.page.setViewportSize(390, 844);
    tab.open(readUrlFrom(startGlomers("watch", "#" + FAILING_LOG)));
    tab.assertShows("#provenance", "shows a shrunk run");
    tab.assertShows("#sequence svg", "shrunk to", "LocalLog.java");
    assertThat(tab.clippedElements()).isEmpty();
  }

  @Test
  @Tag("long")
  void onlyNodesWithoutAMajorityAreMarkedAsCutOff() {
    tab.open("part=3c" + NO_FAULTS + "&do=3 cut n1&do=3 cut n2 n3&at=4");
    tab.assertShows("#legend", "cut off from a majority");
    assertThat(tab.page.locator(".node:has(b.bad)")).containsText(new String[] {"n1"});
    assertThat(tab.page.locator(".node:has(b.bad)")).hasCount(1);
  }

  @Test
  @Requires({Tool.FIREFOX, Tool.CHROMIUM})
  @Tag("long")
  void linkCopiedInFirefoxOpensTheSameRunInChromium(
      @In(Tool.FIREFOX) Tab firefox, @In(Tool.CHROMIUM) Tab chromium) {
    Object run = takeTour(firefox);
    chromium.open(firefox.clickAndReadClipboard("#link"));
    assertThat(chromium.runSnapshot()).isEqualTo(run);
  }

  /** The opposite order deadlocks Firefox only now and then, so this test checks the order. */
  @Test
  @Tag("long")
  void pageReadsTheClockBeforeItStartsAWorker() {
    tab.page.addInitScript(
        """
        window.calls = [];
        const now = performance.now.bind(performance);
        performance.now = () => { calls.push("clock"); return now(); };
        window.Worker = class { constructor() { calls.push("worker"); } };
        """);
    tab.page.navigate(Tab.VISUALIZER_FILE.toUri().toString());
    tab.page.waitForFunction("calls.includes('worker')");
    assertThat(tab.page.evaluate("calls[0]")).isEqualTo("clock");
  }

  /**
   * Acts as a first-time user: picks an example, steps through it, kills a node, partitions
   * another, sends a request, traces the request's value, and reopens the run from its link.
   *
   * @return the {@link Tab#runSnapshot} of the resulting run
   */
  private static Object takeTour(Tab tab) {
    tab.page.navigate(Tab.VISUALIZER_FILE.toUri().toString());
    tab.page.getByText("Fault-tolerant broadcast").click();
    tab.assertShows("#verdict.ok", "valid");
    tab.open(tab.page.url() + FixedTuning.addressParameters("3c"));
    tab.press("Home", "Shift+ArrowRight", "ArrowRight");
    tab.assertShows("#happenings", "The clients begin.");
    tab.node("n1").click();
    tab.page.click("#kill");
    assertThat(tab.node("n1")).containsText("killed");
    tab.node("n3").click();
    tab.page.click("#cut");
    tab.assertShows("#cut", "Heal");
    tab.node("n0").click();
    tab.page.fill("#request", "{\"type\":\"broadcast\",\"message\":\"<b>pear\"}");
    tab.press("Enter");
    tab.assertShows("#verdict", "inconclusive");
    tab.page.click("#operations .value:has-text('<b>pear')");
    tab.assertShows(
        "#way",
        "n0 receives it first",
        "n2, n4 receive it from n0",
        "from n0 to n3 is lost with it, because a partition");
    tab.press("Shift+ArrowRight", "Shift+ArrowRight");
    tab.assertShows("#whereabouts", "It is still missing at n1, n3.");
    Object run = tab.runSnapshot();
    tab.open(tab.clickAndReadClipboard("#link"));
    tab.assertShows("#whereabouts", "It is still missing at n1, n3.");
    assertThat(tab.runSnapshot()).isEqualTo(run);
    return run;
  }

  @Test
  @Tag("long")
  void malformedRequestShowsAnErrorAndLeavesTheRunUnchanged() {
    tab.open("part=3c" + NO_FAULTS + "&at=4");
    Object before = tab.runSnapshot();
    tab.node("n0").press("Enter");
    tab.assertShows("#name", "n0");
    tab.press("o");
    tab.page.keyboard().type("{\"type\":\"broadcast\",\"message\":7\n");
    tab.assertShows("#slip", "not JSON");
    assertThat(tab.runSnapshot()).isEqualTo(before);
    tab.page.keyboard().type("}\n");
    tab.assertShows("#happenings", "You send n0 a request.");
    assertThat(tab.page.locator("#request")).isFocused();
  }

  @Test
  @Tag("long")
  void userCanDropAMessageWithTheKeyboardAlone() {
    tab.open("part=3c" + NO_FAULTS + "&at=3" + FixedTuning.addressParameters("3c"));
    tab.page.focus("#help");
    tab.press("Tab", "Tab", "Enter", "Tab", "Shift+Enter", "l");
    tab.assertShows("#happenings", "You drop the next message from n0 to n1.");
  }

  @Test
  @Tag("long")
  void tabReachesTheTimeOfAnEventAndEnterGoesThere() {
    tab.open("part=3c" + NO_FAULTS + "&do=3 kill n1&at=4");
    Locator times = tab.page.locator("#happenings .when");
    times.first().focus();

    tab.press("Tab", "Enter");

    tab.assertShows("#moment", "You kill n1.");
    assertThat(tab.page.locator("#happenings li:has-text('You kill n1') .when")).isFocused();
  }

  @ParameterizedTest
  @CsvSource({"kill, Start, start", "pause, Resume, resume", "cut, Heal, mend"})
  @Tag("long")
  void doubleClickInjectsAFaultAndOnlyALaterClickUndoesIt(String verb, String label, String undo) {
    tab.open("part=3c" + NO_FAULTS + "&at=4");
    tab.node("n1").click();
    tab.page.click("#" + verb);
    tab.assertShows("#" + verb, label);

    tab.page.mouse().down(new Mouse.DownOptions().setClickCount(2));
    tab.page.mouse().up(new Mouse.UpOptions().setClickCount(2));
    assertThat(tab.page.evaluate("acts().join()")).isEqualTo("4 " + verb + " n1");

    tab.page.click("#" + verb);
    assertThat((String) tab.page.evaluate("acts().join()")).endsWith(undo + " n1");
  }

  /** A message without latency arrives when it is sent, but the page draws it for a moment. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0  | batch                                | true
          60 | batch                                | true
          0  | { time: batch.time + 1e7 }           | true
          0  | { time: batch.time + 6e7 }           | false
          0  | { time: batch.end, at: batch.endAt } | false
          60 | { time: batch.end, at: batch.endAt } | false
          """)
  @Tag("long")
  void dropNextDropsAMessageOnlyWhileItIsDrawnInFlight(
      int latency, String moment, boolean isInFlight) {
    tab.open(
        "part=3c&v=6&rate=10&nemesis=none&time-limit=4&at=4&latency="
            + latency
            + FixedTuning.addressParameters("3c"));
    String findBatch =
        "view.run.messages.find(each => each.time > 4e9 && each.src === 'n0' && each.dest === 'n1')";
    tab.page.evaluate("pace(SPEEDS.indexOf(0.2)); window.batch = " + findBatch);
    tab.page.evaluate("goTo(" + moment + ")");
    tab.node("n0").click();
    tab.page.selectOption("#peer", "n1");
    tab.assertShows("#lose", "n1");
    tab.page.click("#lose");
    tab.assertShows("#happenings", "You drop the next message from n0 to n1.");
    tab.page.waitForFunction("view.run.isWhole");

    assertThat(tab.page.evaluate(findBatch + ".lost === 'by hand'")).isEqualTo(isInFlight);
    assertThat(tab.page.evaluate("view.now >= batch.time")).isEqualTo(true);
    Object run = tab.runSnapshot();
    tab.open(tab.clickAndReadClipboard("#link"));
    assertThat(tab.runSnapshot()).isEqualTo(run);
  }

  @Test
  @Tag("long")
  void pageNamesTheLaterActionsThatAnActionDiscards() {
    tab.open("part=3c" + NO_FAULTS + "&do=2.5 cut n0&do=5 kill n1&at=3");
    tab.node("n2").click();
    tab.page.click("#pause");
    tab.assertShows("#pause", "Resume");
    assertThat(tab.page.locator(".notice").allTextContents())
        .containsExactly("Note Discarded from this run: kill n1 at 5.000 s.");

    tab.page.click("#kill");
    tab.assertShows("#kill", "Start");
    assertThat(tab.page.locator(".notice")).hasCount(0);
  }

  @Test
  @Tag("long")
  void timeInTheStoryOpensTheAnimationInPlaceOfTheDiagram() {
    tab.open(FAILING_LOG);
    tab.assertShows("#sequence svg");
    Locator time = tab.page.locator("section:has(h2:text('The story')) .when").last();
    time.click();
    assertThat(tab.page.locator("#stage")).isInViewport();
    tab.assertShows("#time", time.textContent());
  }

  @Test
  @Tag("long")
  void listOfStoredRunsFitsAPhoneScreen() throws IOException {
    Files.createDirectories(directory.resolve("txn-list-append/20260314T091502.318Z/node-logs"));
    Path failed = Files.createDirectories(directory.resolve("broadcast/20260314T091000.000Z"));
    Files.writeString(
        failed.resolve("report.html"), "<title>3c-broadcast, seed 1: invalid</title>");
    Files.createFile(failed.resolve("messages.svg"));
    tab.page.setViewportSize(390, 844);
    tab.page.navigate(readUrlFrom(startGlomers("serve", "--store=" + directory, "--port=0")));
    tab.assertShows("table", "incomplete", "messages.svg");
    assertThat(tab.clippedElements()).isEmpty();
  }

  @Test
  @Tag("long")
  void settingsDialogExplainsInvalidValuesAndAppliesValidOnes() {
    tab.open("part=3c" + NO_FAULTS + "&at=4");
    tab.page.click("#change");
    tab.page.fill("[name=node-count]", "few");
    tab.page.click("#apply");
    tab.assertShows("#refusal", "node-count", "few");
    tab.page.fill("[name=node-count]", "7");
    tab.page.check("[value=one-way]");
    tab.page.click("#apply");
    tab.assertShows("#about", "7 nodes", "one-way");
  }

  @ParameterizedTest
  @CsvSource({
    "4, n1, an interval is over",
    "5c, n0, an interval is over",
    "6c, n0, an interval is over",
    "txn-list-append, n0, because"
  })
  @Tag("long")
  void valueIsTracedAcrossAPartitionForEachKindOfSolution(String part, String node, String reason) {
    tab.open(
        "part=" + part + NO_FAULTS + "&do=3 cut n1&at=3.8" + FixedTuning.addressParameters(part));
    tab.node(node).click();
    tab.press("f");
    tab.assertShows(
        "#way", "receives it first", "is lost with it, because a partition", "receives it in");
    tab.assertShows("#held", reason);
    tab.press("End");
    tab.assertShows("#whereabouts", "All nodes hold it.");
  }

  @Test
  @Tag("long")
  void visualizerExplainsThatAFollowerHasNotNoticedItsLeadersCrash() {
    tab.open(
        "part=lin-kv"
            + NO_FAULTS
            + "&do=4 kill n0&at=4.1"
            + FixedTuning.addressParameters("lin-kv"));
    tab.assertShows("#remark", "n1 has not noticed that n0 is no longer the leader");
  }

  @Test
  @Tag("long")
  void nodeThatHasNotStartedIsLabeledNotStarted() {
    tab.open("part=3c" + NO_FAULTS + "&at=0:0");
    assertThat(tab.node("n0")).containsText("not started");
  }

  @ParameterizedTest
  @CsvSource({"5b, 2", "3c, 5", "4, 9", "3d, 25", "3d, 60"})
  @Tag("long")
  void nodesDoNotOverlapOnAPhoneScreen(String part, int nodes) {
    tab.page.setViewportSize(390, 844);
    tab.open("part=" + part + NO_FAULTS + "&at=4&node-count=" + nodes);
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
  @Tag("long")
  void noTextIsCutOffOnAPhoneScreen() {
    tab.page.setViewportSize(390, 844);
    tab.page.navigate(Tab.VISUALIZER_FILE.toUri() + "#solution=textbook");
    tab.assertShows("#parts", "Echo");
    assertThat(tab.clippedElements()).isEmpty();

    tab.open("part=5c&solution=textbook-local-log" + NO_FAULTS + "&do=4 cut n0 n1&at=5");
    tab.press("j", "ArrowRight");
    tab.node("n1").click();
    tab.assertShows("#banner", "Failure");
    assertThat(tab.clippedElements()).isEmpty();

    tab.page.click("#change");
    tab.page.click("#settings summary");
    assertThat(tab.clippedElements()).isEmpty();
  }

  @Test
  @Tag("long")
  void startPageListsThePartsInOrderAndOpensTheChosenSolution() {
    tab.page.navigate(Tab.VISUALIZER_FILE.toUri().toString());
    tab.assertShows("#preference [aria-current=true]", "Tuned");
    assertThat(tab.page.locator("#parts small"))
        .containsText(new String[] {"1-echo", "2-unique-ids", "3a", "3e", "4-g", "6c", "lin-kv"});
    tab.page.click("#preference :text('Textbook')");
    tab.page.click(".card:has-text('3b-broadcast') .suggestion a");
    tab.assertShows("#solutions [aria-current=true]", "Textbook");
    tab.assertShows("#verdict", "invalid");
    tab.assertShows("#banner", "Flooding", "This run", "It never receives the values");

    // The tuned solution survives the same partition, so the promise is no longer shown.
    tab.page.click("#solutions :text('Tuned')");
    tab.assertShows("#verdict.ok", "valid");
    tab.assertShows("#tables", "You partition n3");
    assertThat(tab.page.locator("#banner")).not().containsText("It never receives");
  }

  @Test
  @Tag("long")
  void namedSolutionIsDescribedAndSurvivesSettingsAndTheOfficialTest() {
    tab.open("part=3c&glomers.solution=textbook-flooding" + NO_FAULTS + "&at=4");
    tab.assertShows("#banner", "Flooding: a node forwards");
    assertThat(tab.page.locator("#banner")).not().containsText("Try");
    tab.page.click("#change");
    tab.page.fill("[name=node-count]", "4");
    tab.page.click("#apply");
    tab.assertShows("#about", "4 nodes");
    tab.assertShows("#solutions [aria-current=true]", "textbook-flooding");
    tab.page.click("#change");
    tab.page.click("#official");
    tab.assertShows("#about", "5 nodes", "partition");
    tab.assertShows("#solutions [aria-current=true]", "textbook-flooding");
    assertThat(tab.clickAndReadClipboard("#command")).contains("solution=textbook-flooding");
  }

  @Test
  @Tag("long")
  void savedFailureOpensWithItsSolution() throws Exception {
    Path failure = directory.resolve("failure.json");
    startGlomers("simulate", "3b", "--solution=textbook-local-broadcast", "--save=" + failure)
        .waitFor();
    tab.page.navigate(Tab.VISUALIZER_FILE.toUri().toString());
    tab.page.setInputFiles("#saved", failure);
    tab.assertShows("#verdict", "invalid");
    tab.assertShows("#solutions [aria-current=true]", "textbook-local-broadcast");
  }

  @ParameterizedTest
  @ValueSource(strings = {"textbook", "tuned"})
  @Tag("long")
  void everyIntroductoryRunStartsPromptlyWithSentencesAndDistinctColours(String solution) {
    tab.page.navigate(Tab.VISUALIZER_FILE.toUri() + "#solution=" + solution);
    List<String> links =
        tab.page.locator("#parts h2 a").all().stream().map(a -> a.getAttribute("href")).toList();
    assertThat(links).hasSizeGreaterThanOrEqualTo(14);
    String findProblems =
        """
        () => {
          const { run, speed } = view, start = run.phases[0].time;
          const first = (run.messages.length ? run.messages : run.operations).find(each => each.time >= start);
          // Raw data, or the general description of a message that has no phrase of its own
          const isPoor = text => /[{}[\\]=]|undefined|NaN|the (message|reply) \u201c|replies\\.|[^.]$/.test(text);
          return [
            ...run.steps.map(step => step.tell()).filter(isPoor).slice(0, 3),
            (first.time - start) / speed > 2e9 && "the first message comes late",
            new Set(run.types.map(colourOfType)).size < run.types.length && "two types share a colour",
          ].filter(Boolean);
        }
        """;
    for (String link : links) {
      tab.switchTo(link.replace("time-limit=20", "time-limit=7"));
      assertThat((List<?>) tab.page.evaluate(findProblems)).as("%s", link).isEmpty();
    }
  }

  @Test
  @Tag("long")
  void officialTestWithAThousandOperationsASecondStartsSlowly() {
    tab.open("part=5b&v=2&time-limit=1");
    tab.assertShows("#about", "1000 ops/s");
    tab.assertShows("#pace", "0.002");
  }

  @Test
  @Tag("long")
  void captionDescribesARefusedCasAndShowsItsJsonOnDemand() {
    tab.open("part=4&solution=textbook" + NO_FAULTS + "&at=3");
    tab.page.evaluate(
        "goTo(view.run.steps.find(step => step.message?.body.includes('\"code\":22')))");
    tab.assertShows("#moment", "seq-kv refuses", "because the value has changed.");
    assertThat(tab.page.locator("#raw")).isHidden();
    tab.page.click("#json");
    tab.assertShows("#raw", "\"code\":22");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          cas         | {"key":"sum","from":12,"to":17} | n1 asks n2 to change sum from 12 to 17.
          push        | {"round":3,"ids":[1,2]} | n1 sends n2 the message 'push' with round set to 3 and 2 items in ids.
          batch       | {"size":4}              | n1 sends n2 the message 'batch' with size set to 4.
          constructor | {malformed              | n1 sends n2 the message 'constructor'.
          """)
  @Tag("long")
  void anyMessageOfAUsersNodeGetsASentence(String type, String body, String sentence) {
    tab.page.navigate(Tab.VISUALIZER_FILE.toUri().toString());
    Object caption =
        tab.page.evaluate(
            "([type, body]) => describeSending({ src: 'n1', dest: 'n2', type, body })",
            List.of(type, body));
    assertThat(String.valueOf(caption).replaceAll("[\u201c\u201d]", "'")).isEqualTo(sentence);
  }

  @Test
  @Tag("long")
  void rateChartHasALineForEachKindOfOperationThatIsNotHidden() {
    tab.open("part=3b" + NO_FAULTS);
    tab.assertShows("#rateLegend", "broadcast ok", "read ok");
    tab.page.locator("#kinds button").getByText("read").click();
    assertThat(tab.page.locator("#rateLegend")).not().containsText("read ok");
  }

  @Test
  @Tag("long")
  void ratesCountTheOperationsThatEndInEachSecond() {
    tab.page.navigate(Tab.VISUALIZER_FILE.toUri().toString());
    Object rates =
        tab.page.evaluate(
            """
            completionRates([0, 0.9e9, 3e9, Infinity].map(end => ({ end })), 3e9)
              .map(rate => rate.perSecond).join()
            """);
    assertThat(rates).isEqualTo("2,0,1");
    assertThat(tab.page.evaluate("axisTicks(130).join()")).isEqualTo("0,50,100,150");
  }

  @Test
  @Tag("long")
  void linkWithTooManyNodesIsRejectedWithTheLimit() {
    tab.page.navigate(Tab.VISUALIZER_FILE.toUri() + "#part=3b&node-count=100000");
    tab.assertShows("#failure", "--node-count", "of memory");
  }

  @Test
  @Tag("long")
  void linkFromAnEarlierReleaseStillOpens() throws IOException {
    tab.open(
        Files.readString(RELEASED.resolve("watch-address.txt")).strip().replaceFirst(".*#", ""));
    tab.assertShows("#time", "3.400 s");
    tab.assertShows("#tables", "You kill n0", "You partition n1 from n2", "You send n1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "part=3c-broadcast&v=5&do=6 kill n1&do=9 start n1",
        "part=lin-kv&time-limit=4&nemesis=kill&nemesis-interval=1",
        "part=3c&time-limit=2&latency=20&latency-dist=exponential"
      })
  @Tag("long")
  void unchangedSettingsOfAnOldLinkGiveTheSameRun(String address) {
    tab.open(address + "&at=1");
    String describeRun = "JSON.stringify([view.run.setting.options, view.run.events])";
    Object run = tab.page.evaluate(describeRun);

    tab.page.click("#change");
    tab.page.click("#apply");

    tab.page.waitForFunction("view.address.get('v') > 5 && view.run.isWhole && !requests.length");
    assertThat(run.equals(tab.page.evaluate(describeRun))).as("the run is the same").isTrue();
  }

  @Test
  @Tag("long")
  void linkWithLatenciesThatOnlyTheJdkDrawsNamesTheCommandForItsRun() {
    tab.open("part=3c&time-limit=2&latency=20&latency-dist=exponential");
    tab.assertShows(".notice", "other latencies", "glomers watch '#part=3c&time-limit=2");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "format":6,"bean":"my-echo" | your challenge my-echo has saved this failure
          "format":99                 | format 99 needs a later version of glomers
          """)
  @Tag("long")
  void savedFailureThatAReplayRefusesIsRefusedInTheSameWords(String fields, String refusal)
      throws IOException {
    Path failure =
        Files.writeString(
            directory.resolve("failure.json"),
            "{\"part\":\"1-echo\",\"seed\":1,\"options\":{}," + fields + "}");
    assertThat(startGlomers("simulate", "--replay", failure.toString()).getInputStream())
        .asString(UTF_8)
        .containsIgnoringWhitespaces(refusal);

    tab.page.navigate(Tab.VISUALIZER_FILE.toUri().toString());
    tab.page.setInputFiles("#saved", failure);
    tab.assertShows("#failure", refusal);
    assertThat(tab.page.locator("#run")).isHidden();
  }

  @Test
  @Tag("long")
  void savedFailureOpensAtTheMomentWhenItsValueIsLost() throws IOException {
    String text = Files.readString(RELEASED.resolve("failure-properties.json")) + "a remark {}\r\n";
    tab.page.navigate(Tab.VISUALIZER_FILE.toUri().toString());
    tab.page.setInputFiles(
        "#saved", Files.writeString(directory.resolve("failure.json"), text, UTF_16));
    tab.assertShows("#sequence svg", "n0, n1 are killed");
    tab.page.click("#toAnimation");
    tab.assertShows("#time", "5.907 s");
    tab.assertShows("#followed", "broadcast 9", "No node holds it", "is killed, and forgets it");
  }

  @Test
  @Tag("long")
  void htmlReportShowsTheVerdictAnomaliesFiguresAndEvents() throws Exception {
    Path report = directory.resolve("report.html");
    startGlomers("simulate", "--replay", RELEASED + "/failure.json", "--report", report.toString())
        .waitFor();
    tab.open(report.toUri().toString());
    tab.assertShows("#sequence svg", "n0, n1 are killed");
    tab.assertShows("#verdict", "invalid");
    tab.assertShows(
        "#results",
        "One anomaly",
        "lacks 9, which",
        "msgs/op",
        "n0 is killed",
        "broadcast_ok",
        "--seed 17");
  }

  @Test
  @Tag("long")
  void reportOfATestWithoutAVerdictBeginsWithTheReason() throws IOException {
    Sweep sweep = new Sweep(TestCases.official("1-echo"));
    Recording recording = OutputWriter.newRecording(sweep.testCase(), 1);
    Run run =
        Simulation.of(sweep.testCase().test(), unused -> (cluster, handlers) -> {})
            .run(1, recording.trace());
    sweep.endWithoutVerdict("this machine is busy");
    String report = OutputWriter.finish(recording, sweep, run).toHtmlReport();

    tab.open(Files.writeString(directory.resolve("report.html"), report).toUri().toString());

    tab.assertShows("#sequence svg");
    tab.assertShows("#banner p:first-child", "This run has no verdict: this machine is busy.");
    tab.assertShows("#summary > p:first-of-type", "this machine is busy");
  }

  @Test
  @Tag("long")
  void logOfAFailureNamesItsNodeOnce() throws Exception {
    Path node =
        Files.writeString(
            directory.resolve("node"),
            """
            #!/bin/sh
            echo 'n0: a line with my name' >&2
            echo 'a line without it' >&2
            while read -r request; do
              client=$(echo "$request" | sed 's/.*"src":"\\([^"]*\\)".*/\\1/')
              id=$(echo "$request" | sed 's/.*"msg_id":\\([0-9]*\\).*/\\1/')
              case $request in
                *'"init"'*) fields='"type":"init_ok"' ;;
                *) fields='"type":"echo_ok","echo":"wrong"' ;;
              esac
              printf '{"src":"n0","dest":"%s","body":{%s,"in_reply_to":%s}}\\n' "$client" "$fields" "$id"
            done
            """);
    assertThat(node.toFile().setExecutable(true)).isTrue();
    Path report = directory.resolve("report.html");
    startGlomers(
            "test",
            "1",
            "--bin=" + node,
            "--seed=1",
            "--time-limit=1",
            "--shrink=0s",
            "--no-store",
            "--report=" + report)
        .waitFor();

    tab.open(report.toUri().toString());

    tab.assertShows("#sequence svg", "n0: a line with my name", "n0: a line without it");
    assertThat(tab.page.locator("#sequence svg")).not().containsText("n0: n0:");
  }

  @Test
  @Tag("long")
  void testOfRealProcessesIsShownWhileItRunsAndAfterItEnds() throws IOException {
    // With a gossip interval of one hour, nodes acknowledge values but never forward them.
    Path node =
        Files.writeString(
            directory.resolve("node"),
            "#!/bin/sh\nGLOMERS_GOSSIP_INTERVAL=1h GLOMERS_GOSSIP_CATCH_UP_DELAY=1h exec '%s'\n"
                .formatted(Path.of("target/nodes/3b-broadcast").toAbsolutePath()));
    assertThat(node.toFile().setExecutable(true)).isTrue();
    Process test =
        startGlomers(
            "test",
            "3b",
            "--bin=" + node,
            "--node-count=2",
            "--time-limit=2",
            "--recovery=0",
            "--seed=1",
            "--shrink=0s",
            "--no-store",
            "--watch");
    String address = readUrlFrom(test);
    tab.open(address);
    assertThat(test.inputReader(UTF_8).lines().anyMatch(line -> line.contains("Ctrl-C"))).isTrue();
    tab.open(address);
    tab.assertShows("#sequence svg", "read_ok");
    tab.press("d", "End");
    tab.node("n1").click();
    tab.assertShows("#held", "last answer", "n1 replies that it");
    assertThat(tab.node("n1")).containsText("lacks 0");
  }

  private Process startGlomers(String... arguments) throws IOException {
    ProcessBuilder command = new ProcessBuilder(arguments).redirectErrorStream(true);
    command.command().add(0, "target/glomers");
    processes.add(0, command.start());
    return processes.get(0);
  }

  /** Returns the first URL that a process prints. */
  static String readUrlFrom(Process server) {
    String line =
        server
            .inputReader(UTF_8)
            .lines()
            .filter(candidate -> candidate.contains("http:"))
            .findFirst()
            .orElseThrow();
    return line.substring(line.indexOf("http:"));
  }
}
