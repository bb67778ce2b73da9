package dev.glomers.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the visualizer shows the messages for a node that is killed or paused. */
@Tag("long")
@ExtendWith(BrowserExtension.class)
class OutagesIT {
  /** A run whose nodes send each other many messages. */
  private static final String FLOODING =
      "part=3c&v=6&solution=textbook-flooding&nemesis=none&rate=20&time-limit=6&concurrency=20";

  private final Tab tab;
  @TempDir Path directory;

  OutagesIT(Tab tab) {
    this.tab = tab;
  }

  @Test
  void messagesToAKilledNodeWaitFindTheQueueFullAndAreRedelivered() {
    tab.open(FLOODING + "&do=3 kill n1&do=7 start n1&at=6.9");

    tab.assertShows(".node[name=n1] .queue", "10 waiting");
    assertThat(tab.page.locator(".queue")).hasCount(1);
    assertThat(captions())
        .anyMatch(text -> text.endsWith("The message will wait at n1, which is killed."))
        .anyMatch(text -> text.matches("The \\w+ message from .* has a full queue."))
        .anyMatch(text -> text.matches("The client's request to n1 .* has a full queue."))
        .anyMatch(text -> text.matches("n1 receives .* is redelivered after the restart."));
    assertThat(countOf("redelivered after a restart")).isEqualTo(10);
    assertThat(countOf("lost to a full queue")).isPositive();
    // Only the first message is written to the dead process.
    assertThat(countOf("lost otherwise")).isEqualTo(1);
    tab.assertShows("#tables", "kill: killed 1", "n1 is killed.");

    tab.press("End");
    assertThat(tab.page.locator(".queue")).hasCount(0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"latency=0", "latency=100", "simple-outages=true"})
  void messageThatWaitsAtAPausedNodeIsNotDrawnInFlight(String option) {
    tab.open(FLOODING + "&do=3 pause n2&do=7 resume n2&at=6&" + option);

    tab.assertShows(".node[name=n2] .queue", "waiting");
    String countOverdue =
        "cluster.lines.filter(({ message }) => message?.dest === 'n2' && message.time < 5.9e9).length";
    assertThat(tab.page.evaluate(countOverdue)).isEqualTo(0);
    assertThat(captions()).anyMatch(text -> text.matches("n2 receives .* It has waited for .* s."));
    assertThat(countOf("waited for the end of a pause")).isPositive();
  }

  @Test
  void resultsCountTheMessageThatAKillDropsInFlight() {
    tab.open(FLOODING + "&latency=100&do=3.5 kill n1&do=4.5 start n1&at=5");

    assertThat(countOf("lost otherwise")).isEqualTo(1);
  }

  @Test
  void killOfAPausedNodeLosesTheMessagesInItsStdin() {
    tab.open(FLOODING + "&do=3 pause n2&do=4 kill n2&do=5 start n2&at=7");

    assertThat(captions())
        .anyMatch(text -> text.matches(".* is lost after waiting for .* has been killed."));
    assertThat(tab.page.locator(".queue")).hasCount(0);
  }

  @Test
  void followingAnOperationFollowsItsOwnRequestAndNotTheClientsLatest() {
    tab.open("part=lin-kv&v=6&do=4.996856458 kill n1&do=15.989944569 start n1&at=20");

    followOperationAt("5.057 s");
    tab.assertShows("#way", "will wait at n1", "is redelivered", "n1 receives it first");
    tab.assertShows("#whereabouts", "All nodes hold it.");

    followOperationAt("15.483 s");
    tab.assertShows("#way", "is lost, because its receiver is down, and has a full queue");
    tab.assertShows("#whereabouts", "No node holds it.");
  }

  @Test
  void reportOfRealProcessesShowsTheRequestsThatWaitAtADownNode() throws Exception {
    Path report = directory.resolve("report.html");
    new ProcessBuilder(
            "target/glomers",
            "test",
            "1",
            "--bin=target/nodes/1-echo",
            "--seed=1",
            "--concurrency=4",
            "--rate=50",
            "--time-limit=4",
            "--do=0.2 pause n0",
            "--do=1 resume n0",
            "--do=2 kill n0",
            "--do=3.5 start n0",
            "--shrink=0s",
            "--no-store",
            "--report=" + report)
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .start()
        .waitFor();
    tab.open(report.toUri().toString());

    tab.assertShows("#tables", "kill: killed 1", "n0 is killed.");
    tab.page.click("section:has(h2:text('The story')) li:has-text('You start n0') .when");
    tab.assertShows(".node[name=n0] .queue", "waiting");
    assertThat(captions())
        .anyMatch(text -> text.endsWith("The request will wait at n0, which is killed."));
    assertThat(countOf("waited for the end of a pause")).isPositive();
  }

  private void followOperationAt(String time) {
    tab.page.evaluate(
        "time => follow(view.run.operations.find(each => seconds(each.time) === time).number)",
        time);
  }

  private List<String> captions() {
    return String.valueOf(tab.page.evaluate("view.run.steps.map(step => step.tell()).join('\\n')"))
        .lines()
        .toList();
  }

  /** Returns the number of messages and requests that the results count for a fate. */
  private int countOf(String fate) {
    tab.assertShows(".outages", fate);
    return tab.page.locator(".outages td:text-is('" + fate + "') ~ td").allTextContents().stream()
        .mapToInt(Integer::parseInt)
        .sum();
  }
}
