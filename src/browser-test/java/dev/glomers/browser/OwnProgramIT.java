package dev.glomers.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Requires;
import dev.glomers.Tool;
import dev.glomers.guest.GoNodes;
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

/**
 * Tests that every control of the visualizer keeps the program that it shows, or names the program
 * that it switches to. The learner's program is an unsolved starter, so the verdict reveals whose
 * program has run: only our solutions are valid.
 */
@Tag("long")
@ExtendWith(BrowserExtension.class)
class OwnProgramIT {
  private static final String CURRENT_TAB = "#solutions [aria-current=true]";
  private static final String ECHO_CARD = "#parts .card:has-text('1-echo')";

  private final List<Process> processes = new ArrayList<>();
  private final Tab tab;
  @TempDir Path project;
  @TempDir Path mavenRepository;

  OwnProgramIT(Tab tab) {
    this.tab = tab;
  }

  @AfterEach
  void stopProcesses() {
    processes.forEach(Process::destroy);
    processes.forEach(process -> process.onExit().join());
  }

  @Test
  @Requires({Tool.GO, Tool.NODE})
  void controlsKeepOrNameAGoNode() throws Exception {
    assertThat(startGlomers("init", "go").waitFor()).isZero();
    GoNodes.useStandInLibrary(project);
    open(startGlomers("watch", "1", "--go", "./cmd/echo"));

    useEveryControl("Yours: echo", List.of("Textbook", "Tuned"));
    assertThat(tab.clickAndReadClipboard("#command")).contains("module=", "--go");

    clickForNewRun("#solutions :text('Tuned')");
    assertThat(tab.clickAndReadClipboard("#command")).doesNotContain("module=", "--go");

    // Our solutions cannot be preempted, so this test has no tabs for them.
    awaitNewRun(tab.page::goBack);
    tab.page.click("#change");
    tab.page.check("#faults [value=preemption]");
    clickForNewRun("#apply");
    assertThat(tab.page.locator("#solutions a")).hasText(new String[] {"Yours: echo"});

    tab.page.click("#home");
    tab.assertShows("#parts small:has-text('2-unique-ids')", "our tuned solution");
  }

  @Test
  @Requires({Tool.GO, Tool.NODE})
  void actionAfterAnEditShowsTheWholeRunOfTheNewBuild() throws Exception {
    assertThat(startGlomers("init", "go").waitFor()).isZero();
    GoNodes.useStandInLibrary(project);
    open(startGlomers("watch", "1", "--go", "./cmd/echo", "--at", "4"));
    Object firstHash = tab.page.evaluate("view.address.get('module')");

    Files.writeString(
        project.resolve("cmd/echo/edit.go"), "package main\nfunc init() { println(2222) }\n");
    tab.node("n0").click();
    clickForNewRun("#ask button");

    tab.assertShows("#banner", "Your node has changed");
    assertThat(tab.page.evaluate("view.address.get('module')")).isNotEqualTo(firstHash);
    assertThat((String) tab.page.evaluate("JSON.stringify(view.run.events)")).contains("n0: 2222");

    tab.page.click("#toDiagram");
    tab.assertShows("#sequence svg");
    assertThat(tab.page.innerText("#screen"))
        .contains("Your node has changed")
        .doesNotContain("Task");
  }

  @Test
  @Requires({Tool.GO, Tool.NODE})
  void killAfterAnEditIsShown() throws Exception {
    assertThat(startGlomers("init", "go").waitFor()).isZero();
    GoNodes.useStandInLibrary(project);
    open(startGlomers("watch", "1", "--go", "./cmd/echo", "--at", "4"));

    Files.writeString(
        project.resolve("cmd/echo/edit.go"), "package main\nfunc init() { println(2222) }\n");
    tab.node("n0").click();
    clickForNewRun("#kill");

    tab.assertShows("#banner", "Your node has changed");
    assertThat(tab.node("n0")).containsText("killed");
  }

  @Test
  @Requires({Tool.GO, Tool.NODE})
  void runThatEndsWithAnErrorHasNoVerdict() throws Exception {
    assertThat(startGlomers("init", "go").waitFor()).isZero();
    GoNodes.useStandInLibrary(project);
    open(startGlomers("watch", "1", "--go", "./cmd/echo"));

    Path source = project.resolve("cmd/echo/main.go");
    Files.writeString(source, Files.readString(source).replace("// TODO", "for {}"));
    tab.page.reload();

    tab.assertShows("#failure");
    tab.assertShows("#verdict", "no verdict");
  }

  @Test
  void controlsKeepOrNameABean() throws Exception {
    assertThat(startGlomers("init", "quarkus").waitFor()).isZero();
    open(startGlomers("watch", "1"));

    useEveryControl("Yours: my-echo", List.of("Textbook"));
    assertThat(tab.clickAndReadClipboard("#command")).contains("solution=my-echo");

    // In a project, an address that asks for the tuned solution runs the project's bean.
    tab.page.click("#home");
    tab.page.fill("#pasted", "#part=2&solution=tuned&time-limit=1&rate=5");
    clickForNewRun("#opening button");
    assertRunsOwn("Yours: my-unique-ids");
  }

  @Test
  void savedFailureOfABeanOpensOnlyInItsProject() throws Exception {
    assertThat(startGlomers("init", "quarkus").waitFor()).isZero();
    Path failure = project.resolve("failure.json");
    startGlomers("simulate", "1", "--save=" + failure).waitFor();

    tab.page.navigate(Tab.VISUALIZER_FILE.toUri().toString());
    tab.page.setInputFiles("#saved", failure);
    tab.assertShows("#failure", "your challenge my-echo has saved this failure");

    open(startGlomers("watch", "1", "--concurrency=3", "--do=3 kill n0", "--at=5"));
    tab.assertShows(".node[name=n0] .queue", "waiting");
    tab.page.click("#home");
    awaitNewRun(() -> tab.page.setInputFiles("#saved", failure));
    assertRunsOwn("Yours: my-echo");
    clickForNewRun("#solutions :text('Textbook')");
    assertRunsOurs("Textbook");
  }

  @Test
  void chosenSolutionReplacesThatOfTheAddress() throws IOException {
    open(startGlomers("watch", "#part=3b&v=6&time-limit=1&bean=mine", "--solution=tuned"));
    tab.page.waitForFunction("() => Boolean(view.run?.result)");
    assertRunsOurs("Tuned");

    tab.page.click("#change");
    tab.page.evaluate("ui.form.properties.value = 'glomers.solution=textbook'");
    clickForNewRun("#apply");

    assertRunsOurs("Textbook");
  }

  private void useEveryControl(String own, List<String> ourTabs) {
    useControlsThatKeepTheProgram(own);
    assertThat(tab.page.locator("#solutions [aria-current=false]"))
        .hasText(ourTabs.toArray(String[]::new));
    ourTabs.forEach(ours -> switchAndReturn(own, ours));

    tab.page.click("#home");
    tab.assertShows("#preference [aria-current=true]", "Yours");
    tab.assertShows(ECHO_CARD, own);
    assertThat(tab.page.locator("#tunedHint").isVisible()).isEqualTo(ourTabs.contains("Tuned"));
    assertThat(tab.page.getAttribute(ECHO_CARD + " h2 a", "href"))
        .as("a card that changes no option of the official test")
        .matches("#part=1-echo&v=6&(module|solution)=[^&]+");
    assertThat(tab.page.locator(ECHO_CARD + " :is(.hint, .suggestion)")).hasCount(0);
    clickForNewRun(ECHO_CARD + " h2 a");
    assertRunsOwn(own);
  }

  private void useControlsThatKeepTheProgram(String own) {
    tab.page.click("#change");
    clickForNewRun("#official");
    assertRunsOwn(own);

    tab.page.click("#change");
    tab.page.fill("[name=seed]", "7");
    clickForNewRun("#apply");
    assertRunsOwn(own);

    tab.open(tab.clickAndReadClipboard("#link").replaceFirst("&at=[^&]*|$", "&at=4"));
    assertRunsOwn(own);

    tab.node("n0").click();
    clickForNewRun("#ask button");
    assertRunsOwn(own);
  }

  private void switchAndReturn(String own, String ours) {
    clickForNewRun("#solutions :text('" + ours + "')");
    assertRunsOurs(ours);
    awaitNewRun(tab.page::goBack);
    assertRunsOwn(own);
    awaitNewRun(tab.page::goForward);
    assertRunsOurs(ours);

    tab.page.click("#home");
    tab.assertShows("#preference [aria-current=true]", ours);
    clickForNewRun(ECHO_CARD + " .suggestion a");
    assertRunsOurs(ours);

    awaitNewRun(tab.page::reload);
    clickForNewRun("#solutions :text('" + own + "')");
    assertRunsOwn(own);
  }

  private void assertRunsOwn(String label) {
    assertThat(tab.page.evaluate("view.run.result.verdict")).isEqualTo("invalid");
    assertThat(tab.page.locator(CURRENT_TAB)).hasText(label);
    assertThat(tab.page.locator("#banner .label")).hasText(new String[] {"Task", "Failure"});
  }

  private void assertRunsOurs(String label) {
    assertThat(tab.page.evaluate("view.run.result.verdict")).isEqualTo("valid");
    assertThat(tab.page.locator(CURRENT_TAB)).hasText(label);
    tab.assertShows("#banner", "Solution");
  }

  private void clickForNewRun(String selector) {
    awaitNewRun(() -> tab.page.click(selector));
  }

  private void awaitNewRun(Runnable action) {
    tab.page.evaluate("() => { window.earlierRun = view.run }");
    action.run();
    tab.page.waitForFunction("() => view.run !== window.earlierRun && Boolean(view.run?.result)");
  }

  private void open(Process server) {
    tab.open(
        server
            .inputReader(UTF_8)
            .lines()
            .filter(line -> line.startsWith("http:"))
            .findFirst()
            .orElseThrow());
  }

  private Process startGlomers(String... arguments) throws IOException {
    ProcessBuilder command = new ProcessBuilder(arguments).redirectErrorStream(true);
    command.command().add(0, Path.of("target/glomers").toAbsolutePath().toString());
    // The project's copy of Glomers must not end up in the real repository.
    String repositories =
        "-Dmaven.repo.local=%s -Dmaven.repo.local.tail=%s"
            .formatted(mavenRepository, System.getProperty("build.repository"));
    command.environment().put("MAVEN_ARGS", repositories);
    Process process = command.directory(project.toFile()).start();
    processes.add(process);
    return process;
  }
}
