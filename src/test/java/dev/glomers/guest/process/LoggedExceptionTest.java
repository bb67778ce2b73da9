package dev.glomers.guest.process;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Scheduler;
import dev.glomers.simulation.TestCluster;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the lines which a node really logs are understood. */
class LoggedExceptionTest {
  record Ping() {}

  private static void fail() {
    throw new IllegalStateException("stuck at home (again)");
  }

  private static List<LoggedException> exceptionsOf(Consumer<Scheduler> handler) {
    TestCluster<Challenge> cluster =
        new TestCluster<>(
            1,
            node ->
                (members, on) ->
                    on.request(
                        Ping.class,
                        ping -> {
                          handler.accept(node.scheduler());
                          return ping;
                        }));
    cluster.request(0, new Ping());
    cluster.run(Duration.ofSeconds(1));
    return cluster.logged().stream().flatMap(line -> LoggedException.parse(line).stream()).toList();
  }

  @Test
  void lineOfEachSourceGivesTheExceptionAndItsInnermostFrame() {
    List<LoggedException> exceptions =
        exceptionsOf(
            scheduler -> {
              scheduler.after(Duration.ofMillis(1), () -> fail());
              scheduler.delay(Duration.ofMillis(2)).thenRun(() -> fail());
              fail();
            });

    assertThat(exceptions)
        .extracting(LoggedException::source)
        .containsExactly("handler", "timer", "callback");
    assertThat(exceptions)
        .allSatisfy(
            logged -> {
              assertThat(logged.error())
                  .isEqualTo("java.lang.IllegalStateException: stuck at home (again)");
              assertThat(logged.frames())
                  .singleElement()
                  .asString()
                  .matches("at \\S+\\.fail\\(LoggedExceptionTest.java:\\d+\\)");
            });
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "n0: handler failed: join() at org.acme.Node.read(Node.java:9) blocks the event loop",
        "n0: handler failed: the peer is down",
        "INFO retry: a callback failed: timeout"
      })
  void otherLineIsNoException(String line) {
    assertThat(LoggedException.parse(line)).isEmpty();
  }
}
