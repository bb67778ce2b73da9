package dev.glomers.support.error;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.runtime.StorageException;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.smallrye.config.SmallRyeConfig;
import io.smallrye.config.SmallRyeConfigBuilder;
import jakarta.enterprise.inject.spi.DeploymentException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.eclipse.microprofile.config.spi.Converter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ErrorReportTest {
  private static final String MESSAGE_OF_QUARKUS = "Failed to load config values for: a, b";
  private static final String DURATION_ADVICE =
      "write seconds (3.6s) or whole milliseconds (335ms)";

  @Test
  void typeMarksAMistakeOfTheUserEvenAsACause() {
    String message = "any wording";
    for (RuntimeException mistake :
        List.of(
            new UserError(message),
            new InvalidSettingException(message),
            new ConfigurationException(message),
            new StorageException(message))) {
      assertThat(ErrorReport.userMessage(new IllegalStateException("wrapper", mistake)))
          .contains(message);
    }
  }

  @Test
  void anyOtherExceptionIsABug() {
    assertThat(ErrorReport.userMessage(new IllegalArgumentException("glomers.size: odd")))
        .isEmpty();
    assertThat(ErrorReport.userMessage(new IllegalStateException())).isEmpty();
  }

  /** The messages come from the real library, so this test notices when their wording changes. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "gossip.interval | 200 ms | " + DURATION_ADVICE,
        "gossip.interval | 335.5ms | " + DURATION_ADVICE,
        "gossip.interval | 335ms # faster | " + DURATION_ADVICE,
        "gossip.interval | \"$1\" | " + DURATION_ADVICE,
        "gossip.topology | tree,ring | choose one of star, mesh",
        "kafka.max-poll-entries | 1.5 | write an integer such as 500",
        "kafka.offset-block | 1k | write an integer such as 500",
        "part.limit.msgs-per-op | 1,5 | write a number such as 2.5"
      })
  void malformedValueGetsAWayToWriteIt(String name, String value, String advice) {
    assertThat(messageFor(Map.of("glomers." + name, value)))
        .isEqualTo("glomers.%s: cannot read \"%s\": %s", name, value, advice);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " "})
  void emptyValueIsCalledMissing(String value) {
    assertThat(messageFor(Map.of("glomers.gossip.interval", value)))
        .isEqualTo("glomers.gossip.interval: the value is missing");
  }

  @ParameterizedTest
  @ValueSource(strings = {",", ",,"})
  void listWithoutElementsIsCalledMissing(String value) {
    Config config = new SmallRyeConfigBuilder().withDefaultValue("a", value).build();
    Throwable failure = catchThrowable(() -> config.getValue("a", String[].class));

    assertThat(ErrorReport.rewordConfigProblem(failure.getMessage()).message())
        .isEqualTo("a: the value is missing");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ring", "ring, tree", "\"ring\"", "\"\"", "\"a\", \"b\""})
  void valueThatAConverterTurnsIntoNullIsQuoted(String value) {
    SmallRyeConfig config = new SmallRyeConfigBuilder().withDefaultValue("a", value).build();
    Converter<String> knowsNoValue = text -> null;
    Throwable failure = catchThrowable(() -> config.getValue("a", knowsNoValue));

    assertThat(ErrorReport.rewordConfigProblem(failure.getMessage()).message())
        .contains("property a ", '"' + value + '"')
        .doesNotContain("missing");
  }

  @Test
  void valueOfSeveralLinesStaysOutOfTheAdvice() {
    assertThat(messageFor(Map.of("glomers.gossip.interval", "fast\nslow")))
        .endsWith(DURATION_ADVICE);
  }

  @Test
  void eachOfSeveralProblemsIsReworded() {
    String message =
        messageFor(Map.of("glomers.gossip.interval", "fast", "glomers.gossip.guard", ""));

    assertThat(message.split("; ", -1))
        .containsExactlyInAnyOrder(
            "glomers.gossip.interval: cannot read \"fast\": " + DURATION_ADVICE,
            "glomers.gossip.guard: the value is missing");
  }

  @Test
  void malformedValueOfAnInjectedPropertyIsRewordedToo() {
    String name = "glomers.textbook.retry-delay";
    Part part = partWith(Map.of(name, "fast"));

    assertThatThrownBy(() -> part.property(name, Duration.class, ConfigProperty.UNCONFIGURED_VALUE))
        .hasMessage(name + ": cannot read \"fast\": " + DURATION_ADVICE);
  }

  @Test
  void unreadableValuesReplaceTheMessageOfTheCheckAtStartup() {
    Throwable failure =
        failureAtStartup(failureToRead("a", "x"), failureToRead("b", ""), failureToRead("c", " "));

    assertThat(ErrorReport.userMessage(failure))
        .contains(
            "a: cannot read \"x\": write an integer such as 500;"
                + " b: the value is missing; c: the value is missing");
  }

  /**
   * SmallRye Config adds the property's name only to a converter's {@link
   * IllegalArgumentException}. After any other exception, only the message of Quarkus has the name.
   */
  @Test
  void messageOfTheCheckAtStartupStaysIfNoProblemNamesAProperty() {
    Throwable failure = failureAtStartup(new IllegalStateException("unsupported size"));

    assertThat(ErrorReport.userMessage(failure)).contains(MESSAGE_OF_QUARKUS);
  }

  @Test
  void problemThatNamesNoPropertyWaitsUntilTheOthersAreCorrected() {
    Throwable failure =
        failureAtStartup(failureToRead("a", ""), new IllegalStateException("unsupported size"));

    assertThat(ErrorReport.userMessage(failure)).contains("a: the value is missing");
  }

  @Test
  void bugStaysABugEvenIfItSuppressedAnUnreadableValue() {
    Throwable bug = new IllegalStateException();
    bug.addSuppressed(failureToRead("a", "x"));

    assertThat(ErrorReport.userMessage(bug)).isEmpty();
  }

  @Test
  void problemOfAnUnknownFormLosesOnlyItsClassNameAndCode() {
    assertThat(messageFor(Map.of("glomers.gossip.interval", "${not.set}")))
        .isEqualTo("glomers.gossip.interval: not.set is not set");
  }

  private static Throwable failureToRead(String name, String value) {
    Config config = new SmallRyeConfigBuilder().withDefaultValue(name, value).build();
    return catchThrowable(() -> config.getValue(name, Integer.class));
  }

  /** Imitates the failure of Quarkus's check at startup. {@code OwnProjectIT} runs the real one. */
  private static Throwable failureAtStartup(Throwable... problems) {
    Throwable failure = new DeploymentException(new ConfigurationException(MESSAGE_OF_QUARKUS));
    List.of(problems).forEach(failure::addSuppressed);
    return failure;
  }

  private static String messageFor(Map<String, String> properties) {
    Throwable failure = catchThrowable(partWith(properties)::configuration);
    return ErrorReport.userMessage(failure).orElseThrow();
  }

  private static Part partWith(Map<String, String> properties) {
    return Parts.find().get("3d-broadcast").with(properties);
  }
}
