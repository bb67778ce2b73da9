package dev.glomers.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.glomers.gossip.GossipConfig;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.support.error.ErrorReport;
import dev.glomers.support.text.Shipped;
import io.smallrye.config.PropertiesConfigSource;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A process prints each notice only once, so no two tests here use the same setting. */
@Isolated("replaces stderr")
class NumberInterceptorTest {
  private static final String INTERVAL = "glomers.gossip.interval";

  @Test
  void durationWithoutAUnitGetsOneNoticeAndStillMeansSeconds() {
    Part part = partWith(Map.of(INTERVAL, "201"));

    assertThat(noticesOf(part::settings))
        .containsExactly(
            "glomers: glomers.gossip.interval=201 means 201 seconds; write 201ms or 201s");
    assertThat(part.config(GossipConfig.class).interval()).isEqualTo(Duration.ofSeconds(201));
  }

  @ParameterizedTest
  @CsvSource({
    "glomers.gossip.guard, '202 ', =202 means 202 seconds;",
    "glomers.gossip.guard, ${unset:203}, =203 means 203 seconds;",
    "glomers.gossip.guard, 1, =1 means 1 second;",
    // The default of short-interval copies this value.
    "glomers.consensus.interval, 204, =204 means 204 seconds;"
  })
  void noticeNamesThePropertyThatWasSet(String name, String value, String meaning) {
    assertThat(noticesOf(partWith(Map.of(name, value))::settings))
        .singleElement()
        .asString()
        .contains(name + meaning);
  }

  @ParameterizedTest
  @CsvSource({
    "glomers.gossip.interval, 0",
    "glomers.gossip.interval, 205ms",
    "%3e-broadcast.glomers.gossip.interval, 206",
    "glomers.part.nemesis-interval, 207",
    "glomers.consensus.snapshot-bytes, 208"
  })
  void otherSettingGetsNoNotice(String name, String value) {
    assertThat(noticesOf(partWith(Map.of(name, value))::settings)).isEmpty();
  }

  @Test
  void propertyOfAUserGetsNoNoticeBecauseItMayBeAPlainNumber() {
    String name = "glomers.mine.timeout";
    Configuration configuration =
        new Configuration(
            List.of(new PropertiesConfigSource(Map.of(name, "209"), "mine")),
            (context, property) -> context.proceed(property),
            Set::of);

    assertThat(noticesOf(() -> assertThat(configuration.readUnvalidated(name)).contains("209")))
        .isEmpty();
  }

  @Test
  void everyDeclaredDurationOutsideTheTestPropertiesGetsTheNotice() {
    assertThat(Shipped.DURATIONS)
        .map(name -> "glomers." + name)
        .contains("glomers.drain-timeout", "glomers.textbook.retry-delay")
        .allSatisfy(
            name ->
                assertThat(noticesOf(partWith(Map.of(name, "210"))::settings))
                    .singleElement()
                    .asString()
                    .contains(name + "=210 means"));
  }

  @ParameterizedTest
  @CsvSource({
    "glomers.textbook.batch-delay,      ${UNSET:-1s}, '-1s; write ${NAME:default}, without the minus'",
    "glomers.part.limit.msgs-per-op,    -30,          -30",
    "glomers.txn.catch-up-timeout,      -PT1S,        -PT1S",
    "glomers.consensus.interval,        PT-1S,        PT-1S",
    "%3d-broadcast.glomers.gossip.guard, -1ms,        -1ms"
  })
  void negativeValueIsRefusedByTheNameThatWasSet(String name, String value, String ending) {
    Throwable refusal = catchThrowable(partWith(Map.of(name, value))::settings);

    assertThat(ErrorReport.userMessage(refusal))
        .contains(name + ": must not be negative: " + ending);
  }

  @Test
  void everyDeclaredDurationRefusesANegativeValue() {
    for (String duration : Shipped.DURATIONS) {
      String name = "glomers." + duration;
      Throwable refusal = catchThrowable(partWith(Map.of(name, "-1ms"))::settings);

      assertThat(ErrorReport.userMessage(refusal)).contains(name + ": must not be negative: -1ms");
    }
  }

  private static Part partWith(Map<String, String> properties) {
    return Parts.find().get("3d-broadcast").with(properties);
  }

  private static List<String> noticesOf(Runnable action) {
    PrintStream original = System.err;
    ByteArrayOutputStream stderr = new ByteArrayOutputStream();
    System.setErr(new PrintStream(stderr, true, UTF_8));
    try {
      action.run();
    } finally {
      System.setErr(original);
    }
    return stderr.toString(UTF_8).lines().toList();
  }
}
