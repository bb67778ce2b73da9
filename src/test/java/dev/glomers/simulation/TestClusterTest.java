package dev.glomers.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.runtime.Challenge;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Tests that a request to a test cluster gets a reply, or a failure that names the cause. */
@Isolated("changes the default locale")
class TestClusterTest {
  record Echo(String echo) {}

  record EchoOk(String echo) {}

  private static TestCluster<Challenge> echoCluster(Consumer<Collaborators> onStart) {
    return new TestCluster<>(
        1,
        node ->
            (cluster, on) -> {
              onStart.accept(node);
              on.request(Echo.class, request -> new EchoOk(request.echo()));
            });
  }

  private static String echo(String body) {
    return echoCluster(node -> {}).request(0, body).body(EchoOk.class).echo();
  }

  @Test
  void aRequestMayBeginWithWhitespace() {
    assertThat(echo("\n {'type':'echo','echo':'a'}\n")).isEqualTo("a");
  }

  @Test
  void aRequestInDoubleQuotesKeepsItsApostrophes() {
    assertThat(echo(" {\"type\":\"echo\",\"echo\":\"it's\"}")).isEqualTo("it's");
  }

  @Test
  void aMalformedRequestIsNamedAsTheCause() {
    assertThatThrownBy(() -> echo("{'type':'echo','echo':'it's'}"))
        .hasMessageContaining("single quotes became double quotes");
  }

  @Test
  void aLocaleWithOtherDigitsChangesNoRequest() {
    Locale original = Locale.getDefault(Locale.Category.FORMAT);
    Locale.setDefault(Locale.Category.FORMAT, Locale.forLanguageTag("ar-EG"));
    try {
      assertThat(echo("{'type':'echo','echo':'a'}")).isEqualTo("a");
    } finally {
      Locale.setDefault(Locale.Category.FORMAT, original);
    }
  }

  @Test
  void anExceptionInStartIsNamedAsTheCause() {
    var cluster =
        echoCluster(
            node -> {
              throw new IllegalStateException("no peers");
            });

    assertThatThrownBy(() -> cluster.request(0, new Echo("a")).body(EchoOk.class))
        .hasMessageContaining("start threw java.lang.IllegalStateException: no peers");
  }

  @Test
  void aMessageToAnUnknownNodeIsNamedAsTheCause() {
    var cluster = echoCluster(node -> node.bus().send("n7", new Echo("a")));

    assertThatThrownBy(() -> cluster.request(0, new Echo("a")).body(EchoOk.class))
        .hasMessageContaining("n7")
        .hasMessageNotContaining("call run()");
  }

  @Test
  void anInterruptEndsARun() {
    var cluster =
        echoCluster(
            node ->
                node.scheduler()
                    .every(Duration.ofSeconds(1), () -> Thread.currentThread().interrupt()));
    try {
      assertThatThrownBy(() -> cluster.run(Duration.ofSeconds(5)))
          .isInstanceOf(CancellationException.class);
    } finally {
      assertThat(Thread.interrupted()).isTrue();
    }
  }
}
