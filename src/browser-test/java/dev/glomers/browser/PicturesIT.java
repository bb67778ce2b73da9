package dev.glomers.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.output.page.Recording;
import dev.glomers.part.Figures;
import dev.glomers.part.FixedTuning;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Parts;
import dev.glomers.protocol.Json;
import dev.glomers.runtime.Challenge;
import dev.glomers.simulation.Intervention;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.Tests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the pictures of the data against short runs whose requests the tests choose. */
@ExtendWith(BrowserExtension.class)
@Tag("long")
class PicturesIT {
  /** Address options for a run in which only the injected requests and faults happen. */
  private static final String NO_WORKLOAD = "&v=2&rate=0&latency=50&nemesis=none&time-limit=6";

  private static final String TWO_WRITES = "{'type':'txn','txn':[['w',1,10],['w',2,20]]}";

  private final Tab tab;

  PicturesIT(Tab tab) {
    this.tab = tab;
  }

  @Test
  void storeShowsItsValueAndMarksARefusedCasAndAStaleReadButNoFreshRead() {
    open(
        "4&solution=textbook-cas-counter",
        "3.1 ask n0 {'type':'add','delta':12}",
        "3.12 ask n1 {'type':'add','delta':5}",
        "4 ask n1 {'type':'read'}",
        "4.2 ask n2 {'type':'read'}",
        "4.4 ask n0 {'type':'read'}");
    goTo(4.5);
    assertTexts(".store .stored", "17");
    tab.assertShows(".store", "stale read: n0 read sum = 12, but the newest value was 17.");
    tab.assertShows(".node.service", "sum = 17", "stale read");
    goTo(4.1);
    tab.assertShows(".store", "n1 read sum = 17.");
    assertTexts(".access.stale");
    goTo(3.28);
    assertTexts(".store .stored", "12");
    tab.assertShows(".access.refused", "n1 expected sum = 0, but the newest value was 12.");
    tab.assertShows(".node.service", "sum = 12", "refused cas");
  }

  @Test
  void logShowsWhichEntriesAreAcknowledgedPolledAndCommitted() {
    open(
        "5a",
        "3.1 ask n0 {'type':'send','key':'k','msg':7}",
        "3.2 ask n0 {'type':'send','key':'k','msg':8}",
        "3.3 ask n0 {'type':'poll','offsets':{'k':0}}",
        "3.4 ask n0 {'type':'commit_offsets','offsets':{'k':0}}",
        "3.5 ask n0 {'type':'send','key':'k','msg':9}");
    goTo(3.6);
    assertTexts(".entry small", "0", "1", "2");
    assertTexts(".entry .cell", "7", "8", "9");
    assertTexts(".entry .pending", "9");
    assertTexts(".entry .commit-mark", "7");
    tab.assertShows(".kafka h2", "1 entry not polled");
    goTo(3.25);
    assertTexts(".entry .pending", "7", "8");
    assertTexts(".entry .commit-mark");
  }

  @Test
  void logMarksTwoMessagesThatGotTheSameOffset() {
    open(
        "5b&solution=textbook-local-log",
        "3.1 ask n0 {'type':'send','key':'k','msg':7}",
        "3.2 ask n1 {'type':'send','key':'k','msg':8}");
    goTo(4);
    assertTexts(".entry .conflict", "7", "8");
  }

  @Test
  void commitsOfTheWorkloadAppearAndALongStoredLogIsSummarized() {
    tab.page.setViewportSize(390, 844);
    tab.open("part=5b&solution=textbook&v=2&rate=50&time-limit=1&key-count=1&at=0");
    goTo(3.99);
    assertTexts(".entry .commit-mark", "16");
    tab.assertShows(".store table", "[\u202615 more, [15, 16]]");
  }

  @Test
  void writesOfATransactionLightUpTogetherWhenAPartitionHeals() {
    open("6c", "3.1 cut n0 n1", "3.2 ask n0 " + TWO_WRITES, "4 mend n0 n1", "7 kill n1");
    goTo(6.9);
    assertTexts(".key .fresh", "10 T1", "10 T1", "20 T1", "20 T1");
    assertTexts(".transaction td", "visible", "visible");
    assertTexts("tr.differs");
    goTo(3.9);
    assertTexts("tr.differs td", "10 T1", "\u2013", "20 T1", "\u2013");
    assertTexts(".transaction td", "visible", "not yet");
    assertThat(tab.node("n1")).containsText("behind on 2 of 2");
    goTo(7.1);
    assertTexts(".key td", "10 T1", "\u2013", "20 T1", "\u2013");
  }

  @Test
  void transactionIsHalfVisibleIfOneOfItsSeparatelyReplicatedWritesIsLost() {
    open("6b&solution=textbook-replicated-txn", "3.1 lose n0 n1", "3.2 ask n0 " + TWO_WRITES);
    goTo(3.3);
    assertTexts(".transaction td", "visible", "half visible");
    goTo(8);
    assertTexts(".transaction td", "visible", "visible");
  }

  @Test
  void atomicSolutionNeverShowsHalfATransactionWhileKeysComeAndGo() {
    tab.open(
        "part=6c&v=2&rate=50&time-limit=2&latency=50&nemesis-interval=0.5&max-writes-per-key=2"
            + FixedTuning.addressParameters("6c"));
    Object labels =
        tab.page.evaluate(
            """
            [...new Set(view.run.steps.flatMap(step => {
              drawPictures(ui.pictures, view.run, step.at);
              return [...document.querySelectorAll(".transaction td")].map(cell => cell.textContent);
            }))].sort()
            """);
    assertThat(labels).isEqualTo(List.of("not yet", "overwritten", "visible"));
  }

  @Test
  void valueWithTheLowerTimestampNamesTheTransactionToWhichItLoses() {
    tab.open(
        "part=6c&v=2&rate=10&latency=60&time-limit=4&nemesis=none&do=3 cut n1&at=4.5"
            + FixedTuning.addressParameters("6c"));
    tab.assertShows(".registers", "T8 loses to T7", "the greater timestamp wins");
  }

  record Txn(Json txn) {}

  record TxnOk(Json txn) {}

  @Test
  void registersOfANodeThatIsNotInspectableComeFromItsReplies(@TempDir Path directory)
      throws IOException {
    Challenge echoingNode = (cluster, on) -> on.request(Txn.class, txn -> new TxnOk(txn.txn()));
    OfficialTest test = Tests.of("txn-rw-register", 2, 0, 2, 0);
    List<Intervention> requests =
        Stream.of("3.1 ask n0 " + TWO_WRITES, "3.2 ask n1 {'type':'txn','txn':[['w',1,11]]}")
            .map(request -> Intervention.parse(request.replace('\'', '"')))
            .toList();
    Recording recording = new Recording(Parts.find().get("6b-txn"), test, 1, "");
    Simulation simulation = Simulation.of(test, unused -> echoingNode).with(requests);
    recording.finish(simulation.run(1, recording.trace()), false, Figures.NONE);
    Path report = Files.writeString(directory.resolve("report.html"), recording.toHtmlReport());

    tab.open(report.toUri() + "#at=4");
    tab.assertShows(".registers h2", "as replies showed them");
    assertTexts(".key td", "10 T1", "11 T2", "20 T1", "?");
    assertTexts("tr.differs td", "10 T1", "11 T2");
  }

  @Test
  void raftLogsShowAnIsolatedLeadersEntryUntilTheNextTermReplacesIt() {
    open(
        "lin-kv",
        "3.1 ask n0 {'type':'write','key':1,'value':5}",
        "4 cut n0",
        "4.01 ask n0 {'type':'write','key':1,'value':6}",
        "7 ask n1 {'type':'cas','key':1,'from':5,'to':7}");
    String oldLeader = ".server:has(p b:text('n0'))";
    String newLeader = ".server:has(.leader)";
    goTo(8.5);
    assertTexts(oldLeader + " .cell b", "1", "1", "1");
    assertTexts(oldLeader + " .pending small", "key 1: 6");
    assertTexts(oldLeader + " .commit-mark small", "key 1: 5");
    tab.assertShows(newLeader, "term 2", "commit index 4");
    assertTexts(newLeader + " .cell b", "1", "1", "2", "2");
    assertTexts(newLeader + " .cell small", "", "key 1: 5", "", "key 1: 5\u21927");
    assertTexts(
        newLeader + " .cell > span",
        "1 \u00b7 no-op",
        "1 \u00b7 write",
        "2 \u00b7 no-op",
        "2 \u00b7 cas");
    tab.press("End");
    tab.assertShows(oldLeader, "term 2", "no-op");
    assertThat(tab.page.locator(oldLeader)).not().containsText("key 1: 6");
    Object termsInCaptions =
        tab.page.evaluate(
            "view.run.messages.flatMap(each => describeSending(each).match(/term \\d+/) ?? [])");
    assertThat((List<?>) termsInCaptions).map(String::valueOf).containsOnly("term 1", "term 2");
  }

  @Test
  void restartedLeaderIsNotDrawnWithItsRoleFromBeforeTheCrash() {
    open("lin-kv", "4 kill n0", "8 start n0");
    goTo(8.001);
    assertThat(tab.page.locator(".server .leader")).hasCount(1);
    assertThat(tab.page.locator(".server:has(p b:text('n0')) .leader")).hasCount(0);
  }

  @Test
  void raftLogsShowTheBoundaryOfTheLatestSnapshot() {
    tab.open("part=lin-kv&v=2&time-limit=4&nemesis=none&glomers.consensus.snapshot-bytes=200&at=7");
    tab.assertShows(".server:has(.leader)", "snapshot to");
    assertThat(tab.page.locator(".server .snapshot + .cell:not(.snapshot)").first()).isVisible();
  }

  @ParameterizedTest
  @ValueSource(strings = {"4&solution=textbook", "5b", "6c", "txn-list-append"})
  void picturesFitBesideTheClusterAndNothingIsCutOffOnAPhone(String part) {
    tab.page.setViewportSize(1280, 800);
    tab.open("part=" + part + "&v=2&rate=50&latency=20&time-limit=3&nemesis=none&at=5.9");
    assertThat(tab.page.locator("#pictures figure").first()).isVisible();
    assertThat(tab.page.evaluate("ui.diagram.getBoundingClientRect().bottom < 800"))
        .isEqualTo(true);
    assertThat(overflowingTexts()).isEqualTo(List.of());

    tab.page.setViewportSize(390, 844);
    goTo(5.9);
    assertThat(overflowingTexts()).isEqualTo(List.of());
    assertThat(tab.page.evaluate("document.documentElement.scrollWidth")).isEqualTo(390);
  }

  /** Returns the texts of the pictures and of the cards' lines that are larger than their boxes. */
  private @Nullable Object overflowingTexts() {
    return tab.page
        .locator("#pictures, #pictures .cells, .node > *")
        .evaluateAll(
            """
            boxes => boxes
              .filter(box => box.scrollWidth > box.clientWidth + 1
                || (box.id && box.scrollHeight > box.clientHeight + 1))
              .map(box => box.textContent)
            """);
  }

  /**
   * Opens a run without a workload.
   *
   * @param part the part's name, and any further address parameters
   * @param interventions the injected requests and faults, with single quotes in their JSON
   */
  private void open(String part, String... interventions) {
    String actions = String.join("&do=", interventions).replace('\'', '"');
    String tuning = FixedTuning.addressParameters(part.replaceFirst("&.*", ""));
    tab.open("part=" + part + tuning + NO_WORKLOAD + "&at=0&do=" + actions);
  }

  /** Jumps to a moment of the run, and waits until the visualizer has drawn that moment. */
  private void goTo(double seconds) {
    tab.page.evaluate(
        "seconds => { goTo({ time: seconds * 1e9 }); return new Promise(requestAnimationFrame); }",
        seconds);
  }

  /** Asserts that the selector matches exactly one element for each text, in the same order. */
  private void assertTexts(String selector, String... texts) {
    assertThat(tab.page.locator(selector).allTextContents()).containsExactly(texts);
  }
}
