package dev.glomers.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Playwright;
import com.microsoft.playwright.Route;
import dev.glomers.Requires;
import dev.glomers.Tool;
import dev.glomers.support.text.ShellWords;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the visualizer and the list of runs agree with the command line: they lose no action,
 * their commands repeat their runs, and they claim nothing that did not happen.
 */
@Tag("long")
@Requires(Tool.CHROMIUM)
class AgreementIT {
  private static final String SHORT_RUN = "part=3c&v=5&rate=10&nemesis=none&time-limit=4";

  private static Playwright driver;
  private static Browser chromium;

  private Tab tab;
  private final List<Process> processes = new ArrayList<>();
  @TempDir Path directory;

  @BeforeAll
  static void launchBrowser() {
    driver = Tab.startPlaywright();
    chromium = Tab.launchChromium(driver);
  }

  @AfterAll
  static void closeBrowser() {
    driver.close();
  }

  @BeforeEach
  void openTab() {
    tab = new Tab(chromium);
  }

  @AfterEach
  void stopProcessesAndCloseTab() {
    processes.forEach(Process::destroy);
    processes.forEach(process -> process.onExit().join());
    tab.close();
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
    kill("n1");
    tab.assertShows("#kill", "Start");
    assertThat(tab.clickAndReadClipboard("#command")).contains(" kill n1'");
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
    tab.open("part=3c&v=5&solution=textbook-flooding");
    assertThat(tab.page.locator("#summary")).containsText(Pattern.compile("At least \\d+ anomal"));
  }

  @Test
  void failureAfterAKillNamesTheKill() {
    tab.open("part=3b&v=5&solution=textbook&do=5 kill n1");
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
  @ValueSource(strings = {"#kill", "#peer", "#speed", "#request", "#change", "#first"})
  void spacePlaysWhateverControlHasTheFocus(String control) {
    tab.open(SHORT_RUN + "&do=3.5 kill n1&at=4");
    tab.node("n1").click();

    tab.page.press(control, "Space");
    tab.assertShows("#play", "Stop");
    tab.press("Space");

    tab.assertShows("#play", "Play");
    assertThat(tab.clickAndReadClipboard("#link")).doesNotContain("start");
  }

  @Test
  void refusalNamesTheSettingAsTheDialogDoes() throws IOException {
    tab.open(PageIT.readUrlFrom(startGlomers("watch", "#" + SHORT_RUN + "&at=4")));
    tab.page.click("#change");
    tab.page.click("#settings summary");

    assertRefused("latency", "1.5", "latency: ");
    assertRefused("seed", "x", "seed: ");
    assertRefused("faults", "kill 0", "faults and operations must");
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
