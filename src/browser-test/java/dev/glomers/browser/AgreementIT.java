package dev.glomers.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Route;
import dev.glomers.support.text.ShellWords;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the visualizer and the list of runs agree with the command line: they lose no action,
 * their commands repeat their runs, and they claim nothing that did not happen.
 */
@Tag("long")
@ExtendWith(BrowserExtension.class)
class AgreementIT {
  private static final String SHORT_RUN = "part=3c&v=6&rate=10&nemesis=none&time-limit=4";

  private final Tab tab;
  private final List<Process> processes = new ArrayList<>();
  @TempDir Path directory;

  AgreementIT(Tab tab) {
    this.tab = tab;
  }

  @AfterEach
  void stopProcesses() {
    processes.forEach(Process::destroy);
    processes.forEach(process -> process.onExit().join());
  }

  @Test
  void actionsInOneInstantAllTakePlace() {
    tab.open(SHORT_RUN + "&at=4");

    tab.page.evaluate(
        """
        for (const [node, button] of [["n1", ui.kill], ["n2", ui.kill], ["n3", ui.pause]]) {
          choose([node]);
          button.click();
        }
        """);

    tab.assertShows("#tables", "n1 is killed", "n2 is killed", "n3 is paused");
  }

  @Test
  void doubleClickInjectsAFaultOnce() {
    tab.open(SHORT_RUN + "&at=4");

    Object actions =
        tab.page.evaluate(
            """
            choose(["n1"]);
            ui.kill.click();
            ui.kill.click();
            view.address.getAll("do");
            """);

    assertThat(actions).isEqualTo(List.of("4 kill n1"));
  }

  @Test
  void clickThatIsRepeatedWhileItsRunLoadsInjectsAFaultOnce() throws IOException {
    List<Route> held = openAndHoldFurtherRuns();
    kill("n1");
    kill("n2");
    // The animation goes on while the server builds the node.
    tab.page.evaluate("seek(4.5e9)");
    kill("n1");
    assertThat(tab.page.evaluate("acts()")).isEqualTo(List.of("4 kill n1", "4 kill n2"));

    tab.page.waitForCondition(() -> held.size() == 2);
    held.forEach(Route::resume);
    tab.page.unrouteAll();
    tab.assertShows("#tables", "n1 is killed", "n2 is killed");
    for (String label : List.of("Start", "Kill")) {
      tab.assertShows("#kill", label);
      tab.page.click("#kill");
    }
    assertThat((List<?>) tab.page.evaluate("acts()")).hasSize(4);
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "1, 0"})
  void runsThatArriveInAnyOrderEndAsTheRunOfTheLink(int first, int second) throws IOException {
    List<Route> held = openAndHoldFurtherRuns();
    kill("n1");
    tab.page.evaluate("seek(5e9)");
    kill("n2");
    String link = tab.clickAndReadClipboard("#link");
    assertThat(tab.clickAndReadClipboard("#command")).contains("kill%20n1", "kill%20n2");

    tab.page.waitForCondition(() -> held.size() == 2);
    held.get(first).resume();
    tab.assertShows("#tables", "n1 is killed");
    held.get(second).resume();

    tab.assertShows("#tables", "n1 is killed", "n2 is killed");
    Object events = tab.page.evaluate("JSON.stringify(view.run.events)");
    tab.page.unrouteAll();
    tab.open(link);
    assertThat(tab.page.evaluate("JSON.stringify(view.run.events)")).isEqualTo(events);
  }

  @Test
  void refusedActionLeavesTheEarlierOne() throws IOException {
    List<Route> held = openAndHoldFurtherRuns();
    kill("n1");
    kill("n2");

    tab.page.waitForCondition(() -> held.size() == 2);
    held.get(1).fulfill(new Route.FulfillOptions().setStatus(400).setBody("the build failed"));
    tab.assertShows("#slip", "the build failed");
    held.get(0).resume();

    tab.assertShows("#tables", "n1 is killed");
    assertThat(tab.clickAndReadClipboard("#link")).contains("kill%20n1").doesNotContain("%20n2");
  }

  @Test
  void messageOfACompilerKeepsItsLinesAndLeavesRoomForTheRun() throws IOException {
    String message = "the build failed" + "\n  main.go:7: undefined: x".repeat(60);
    tab.page.setViewportSize(390, 844);
    openAndHoldFurtherRuns();
    tab.page.route(
        Pattern.compile("/run\\?"),
        route -> route.fulfill(new Route.FulfillOptions().setStatus(400).setBody(message)));

    kill("n1");
    assertShowsLinesOf("#slip", message);
    assertThat(tab.page.locator("#kill")).isInViewport();
    tab.page.click("#change");
    tab.page.click("#apply");
    assertShowsLinesOf("#refusal", message);
    tab.page.reload();
    assertShowsLinesOf("#failure", message);
  }

  private void assertShowsLinesOf(String selector, String message) {
    tab.assertShows(selector, message);
    assertThat(tab.page.innerText(selector)).isEqualTo(message);
  }

  /** Returns the list that receives the later requests for runs, as if each waited for a build. */
  private List<Route> openAndHoldFurtherRuns() throws IOException {
    tab.open(PageIT.readUrlFrom(startGlomers("watch", "#" + SHORT_RUN + "&at=4")));
    List<Route> held = new ArrayList<>();
    tab.page.route(Pattern.compile("/run\\?"), held::add);
    return held;
  }

  private void kill(String node) {
    tab.node(node).click();
    tab.page.click("#kill");
  }

  @Test
  void commandOfALiveRunRepeatsTheFaultsThatWereClicked() throws Exception {
    Path store = directory.resolve("store");
    String test = "test 3b --solution=textbook --node-count=2 --time-limit=8 --recovery=1 --seed=1";
    Process live = startGlomers((test + " --watch --store=" + store).split(" "));
    tab.page.navigate(PageIT.readUrlFrom(live));
    tab.assertShows("#operations", "has accepted");
    tab.node("n1").click();
    tab.page.evaluate("ui.kill.click(); ui.kill.click()");
    tab.assertShows("#kill", "Start");
    assertThat(tab.clickAndReadClipboard("#command")).containsOnlyOnce(" kill n1'");
    tab.page.click("#kill");
    tab.assertShows("#tables", "You start n1");

    String command = tab.clickAndReadClipboard("#command");
    List<String> words = new ArrayList<>(ShellWords.split(command));
    String kill = words.get(words.indexOf("--do") + 1);
    String output =
        live.inputReader(UTF_8)
            .lines()
            .takeWhile(line -> !line.contains("Ctrl-C"))
            .collect(Collectors.joining());
    // On a busy machine, the run has no verdict, and so no command to try again.
    assertThat(output).containsAnyOf(kill, "has no verdict");
    tab.open(store.resolve("latest/report.html").toUri().toString());
    assertThat(tab.clickAndReadClipboard("#command")).isEqualTo(command);

    Path report = directory.resolve("report.html");
    words.addAll(List.of("--no-store", "--report=" + report));
    startGlomers(words.stream().skip(1).toArray(String[]::new)).waitFor();
    tab.open(report.toUri().toString());
    tab.assertShows("#tables", "You kill n1", "You start n1");
  }

  @Test
  void listOfRunsHasTheVerdictOfTheCommand() throws Exception {
    String store = "--store=" + directory;
    List<String> test =
        new ArrayList<>(List.of("test", "3b", "--solution=textbook", "--seed=1", store));
    Stream.of("node-count=2", "time-limit=1", "recovery=1", "limit.msgs-per-op=0.01")
        .forEach(property -> test.add("-Dglomers.part." + property));
    startGlomers(test.toArray(String[]::new)).waitFor();

    tab.page.navigate(PageIT.readUrlFrom(startGlomers("serve", "--port=0", store)));

    tab.assertShows("td.failed", "over the limit");
  }

  @Test
  void headerOfAShrunkRunNamesOnlyWhatRuns() {
    tab.open(SHORT_RUN.replace("none", "kill") + "&faults=none&operations=0,1,2");
    tab.page.click("#change");
    assertThat(tab.page.locator("[name=operations]")).isVisible();
    tab.page.fill("[name=rate]", "50");
    tab.page.click("#apply");

    assertThat(tab.page).hasURL(Pattern.compile("rate=50"));
    tab.assertShows("#about", "only operations 0, 1, 2", "no random faults");
    assertThat(tab.page.textContent("#about")).doesNotContain("ops/s", "kill");
  }

  @Test
  void reportOfASwarmHasTheTestThatItsSeedDrew() throws Exception {
    Path report = directory.resolve("report.html");
    startGlomers("simulate", "3d", "--swarm", "--seed=1", "--report=" + report).waitFor();

    tab.open(report.toUri().toString());

    assertThat(tab.page.evaluate("view.run.ids.filter(id => view.run.state(id, Infinity).at < 0)"))
        .isEqualTo(List.of());
  }

  @Test
  void cappedListOfAnomaliesIsNotTakenForTheirNumber() {
    tab.open("part=3c&v=6&solution=textbook-flooding");
    Matcher counts =
        Pattern.compile("lost (\\d+),.* missing (\\d+)").matcher(tab.page.textContent("#summary"));
    assertThat(counts.find()).isTrue();
    int sum = Integer.parseInt(counts.group(1)) + Integer.parseInt(counts.group(2));
    tab.assertShows("#summary", ". " + sum + " anomalies were found, of which 16 are listed.");
  }

  @Test
  void failureAfterAKillNamesTheKill() {
    tab.open("part=3b&v=6&solution=textbook&do=5 kill n1");
    tab.assertShows("#sequence svg", "n1 was killed at 5.000 s", "A killed node loses");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          part=3c&time-limit=2&do=4 ask n1 {"type":"nope"} | max ms
          part=3c&time-limit=2&rate=0                      | max ms
          part=1&rate=0                                    | available
          part=4&time-limit=2&rate=0                       | lag ms
          """)
  void figureThatWasNotMeasuredIsLeftOut(String address, String figure) {
    tab.open(address);
    assertThat(tab.page.textContent("#summary .figures")).doesNotContain(figure);
  }

  @ParameterizedTest
  @ValueSource(strings = {"#kill", "#speed", "#request", "#first", "#change #apply"})
  void spacePlaysAfterAClickOnAControl(String controls) {
    tab.open(SHORT_RUN + "&at=4");
    tab.node("n1").click();
    Stream.of(controls.split(" ")).forEach(tab.page::click);
    tab.page.waitForFunction("() => !requests.length && !view.goal");
    // A run with new settings plays at once. At the slowest pace, the run cannot end meanwhile.
    tab.page.evaluate("view.playing = false; pace(0)");

    tab.press("Space");
    tab.assertShows("#play", "Stop");
    tab.press("Space");

    tab.assertShows("#play", "Play");
    assertThat(tab.clickAndReadClipboard("#link")).doesNotContain("start");
  }

  @Test
  void spaceOperatesAControlThatHasTheKeyboardsFocus() {
    tab.open("part=3c&v=6&solution=textbook-flooding&at=4");
    tab.page.press("#summary summary", "Space");
    assertThat(tab.page.locator("#summary details")).hasAttribute("open", "");

    tab.node("n1").press("Space");
    tab.assertShows("#name", "n1");

    // A button that was clicked gets the key too, once the user has returned to it with Tab.
    tab.page.click("#kill");
    tab.assertShows("#kill", "Start");
    tab.press("Tab", "Shift+Tab", "Space");
    tab.assertShows("#happenings", "You start n1");

    tab.page.press("#peer", "Space");
    tab.assertShows("#peer:open");
    assertThat(tab.page.evaluate("view.playing")).isEqualTo(false);
  }

  @Test
  void refusalNamesTheSettingAsTheDialogDoes() throws IOException {
    tab.open(PageIT.readUrlFrom(startGlomers("watch", "#" + SHORT_RUN + "&at=4")));
    tab.page.click("#change");
    tab.page.click("#settings summary");

    assertRefused("latency", "1.5", "latency: ");
    assertRefused("seed", "x", "seed: ");
    assertRefused("faults", "kill 0", "faults: faults and operations must");
    assertRefused("done", "4 kill n9", "Injected faults and requests: no node n9");
    assertRefused("properties", "glomers.frob=1", "unknown property: glomers.frob");
    assertRefused("properties", "glomers.gossip.interval=x", "glomers.gossip.interval: cannot");
  }

  private void assertRefused(String field, String value, String beginning) {
    String selector = "#form [name=" + field + "]";
    String before = tab.page.inputValue(selector);
    tab.page.fill(selector, value);
    tab.page.click("#apply");
    assertThat(tab.page.locator("#refusal")).hasText(Pattern.compile("^" + beginning));
    tab.page.fill(selector, before);
  }

  @Test
  void cardIsMarkedAsUnofficialAndLeadsToTheOfficialTest() {
    tab.page.navigate(Tab.VISUALIZER_FILE.toUri().toString());
    tab.assertShows("#unofficial", "official test");
    tab.page.getByText("Fault-tolerant broadcast").click();
    tab.assertShows("#about", "not the official test");

    tab.page.click("#change");
    tab.page.click("#official");

    tab.assertShows("#about", "partition");
    tab.assertShows("#verdict.ok", "valid");
    assertThat(tab.page.textContent("#about")).doesNotContain("official", "durability");
  }

  private Process startGlomers(String... arguments) throws IOException {
    ProcessBuilder command = new ProcessBuilder(arguments).redirectErrorStream(true);
    command.command().add(0, "target/glomers");
    processes.add(0, command.start());
    return processes.get(0);
  }
}
