package dev.glomers.session.beans;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.output.report.ConfigReport;
import dev.glomers.output.terminal.Console;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.network.Trace;
import dev.glomers.spec.UnusedSettings;
import dev.glomers.support.error.ErrorReport;
import dev.glomers.support.error.UserError;
import dev.glomers.support.text.Secrets;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what we show and store of a project whose bean gets secrets from {@code .env}. */
class SecretsTest {
  private static final String SECRET = "madeUpSecret4711";

  @TempDir Path directory;
  private QuarkusStarter starter;

  @BeforeEach
  void writeStarter() throws IOException {
    starter = QuarkusStarter.writeTo(directory);
  }

  private void declare(String property) throws IOException {
    starter.writeEcho(
        "@ConfigProperty(name = \"%s\", defaultValue = \"none\") String key;".formatted(property),
        "");
  }

  private void writeEnvFile(String text) throws IOException {
    Files.writeString(directory.resolve(".env"), text);
  }

  private <T> T withPart(Function<Part, T> action) throws Exception {
    return QuickBuild.runWith(starter.project(), () -> action.apply(Parts.find().get("1")));
  }

  @ParameterizedTest
  @CsvSource({
    "my.api-key,     MY_API_KEY,       ${MY_API_KEY}",
    "my.api-key,     my.api-key,       ${MY_API_KEY}",
    "my.api-key,     _PROD_MY_API_KEY, ${_PROD_MY_API_KEY}",
    "glomers.token,  GLOMERS_TOKEN,    ${GLOMERS_TOKEN}",
    "API_KEY,        API_KEY,          ${api_key}"
  })
  void recordedReferenceGivesTheSecretBack(String property, String variable, String reference)
      throws Exception {
    declare(property);
    writeEnvFile(variable + "=" + SECRET);

    Map<String, String> recorded = withPart(Part::overridden);

    assertThat(recorded).isEqualTo(Map.of(property, reference));
    Map<String, String> recordedAgain = withPart(part -> part.with(recorded).overridden());
    assertThat(recordedAgain).isEqualTo(recorded);
    String replayed =
        withPart(part -> part.with(recorded).configuration().getValue(property, String.class));
    assertThat(replayed).isEqualTo(SECRET);
  }

  @Test
  void expressionIsExpandedExceptForItsSecretAndOurOwnSettingKeepsItsValue() throws Exception {
    declare("my.url");
    starter.addProperties("my.url=${my.user}:${PASSWORD:none}@${my.host:db}\nmy.user=me");
    writeEnvFile("PASSWORD=" + SECRET + "\nGLOMERS_GOSSIP_GUARD=7ms");

    Map<String, String> recorded = withPart(Part::overridden);

    assertThat(recorded)
        .isEqualTo(Map.of("my.url", "me:${PASSWORD}@db", "glomers.gossip.guard", "7ms"));
  }

  @Test
  void replayWithoutTheVariableNamesIt() throws IOException {
    declare("my.api-key");

    assertThatThrownBy(() -> withPart(part -> part.with(Map.of("my.api-key", "${MY_API_KEY}"))))
        .isInstanceOf(UserError.class)
        .hasMessageContaining("the variable MY_API_KEY, which is not set");
  }

  @Test
  void listOfSettingsAndWarningsHaveNoSecret() throws Exception {
    declare("my.api-key");
    starter.addProperties("my.api-key=none");
    writeEnvFile("my.api-key=%s\nQUARKUS_DATASOURCE_PASSWORD=%<s".formatted(SECRET));

    assertThat(withPart(SecretsTest::printConfig).lines())
        .contains("my.api-key=${MY_API_KEY}")
        .noneMatch(line -> line.contains(SECRET));
    assertThat(withPart(part -> printConfig(part.with(Map.of("my.api-key", "other")))).lines())
        .anyMatch(line -> line.contains("instead of my.api-key=${MY_API_KEY}"))
        .noneMatch(line -> line.contains(SECRET));
    List<String> warnings =
        withPart(part -> new UnusedSettings(Parts.find()).warnings(List.of(part)));
    assertThat(warnings).singleElement().asString().endsWith(".env sets ${MY_API_KEY}");
  }

  private static String printConfig(Part part) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    ConfigReport.print(part, new Console(new PrintStream(bytes, true, StandardCharsets.UTF_8)));
    return bytes.toString(StandardCharsets.UTF_8);
  }

  @ParameterizedTest
  @ValueSource(strings = {"47 11", "first line\\nsecond line"})
  void errorAboutAMalformedValueDoesNotQuoteASecret(String secret) throws IOException {
    writeEnvFile("MY_PIN=" + secret);

    assertThatThrownBy(() -> readPin(Integer.class))
        .hasMessageEndingWith(
            ".env: line 1: my.pin: cannot read \"${MY_PIN}\": write an integer such as 500");
    assertThatThrownBy(() -> readPin(URI.class))
        .hasMessageEndingWith(".env: line 1: my.pin: cannot read \"${MY_PIN}\"");
  }

  private void readPin(Class<?> type) throws Exception {
    withPart(part -> part.property("my.pin", type, ConfigProperty.UNCONFIGURED_VALUE));
  }

  @Test
  void fieldsShowTheStateButNoSecret() throws Exception {
    starter.writeEcho(
        """
        @ConfigProperty(name = "my.pins") List<Integer> pins;
        @Inject org.eclipse.microprofile.config.Config config;
        String header; boolean hasReplied;
        """,
        "header = \"Bearer \" + config.getValue(\"token\", String.class); hasReplied = true;");
    writeEnvFile("MY_PINS=47,11\nTOKEN=" + "long".repeat(30));

    Map<String, String> fields = withPart(SecretsTest::readFieldsAfterRun);

    assertThat(fields).isEqualTo(Map.of("header", "\"Bearer ${TOKEN}\"", "hasReplied", "true"));
  }

  @Test
  void fieldThatGetsAShortSecretLaterIsLeftOut() throws Exception {
    starter.writeEcho(
        "@ConfigProperty(name = \"my.pin\") String pin; String header; boolean hasReplied;",
        "header = \"PIN \" + pin; hasReplied = true;");
    writeEnvFile("MY_PIN=4711");

    Map<String, String> fields = withPart(SecretsTest::readFieldsAfterRun);

    assertThat(fields).isEqualTo(Map.of("hasReplied", "true"));
  }

  @ParameterizedTest
  @CsvSource({
    "List<String>,          'MY_CODES=x1,x2',    codes.get(1)",
    "List<String>,          MY_CODES_0_=x2,      codes.get(0)",
    "List<Integer>,         'MY_CODES=012,034',  codes.get(1).toString()",
    "'Map<String, String>', MY_CODES_BOB=x2,     codes.get(\"bob\")",
    "'Map<String, String>', MY_CODES=a=x1;b=x2,  codes.get(\"b\")"
  })
  void fieldsShowNoElementOfASecret(String type, String line, String element) throws Exception {
    starter.writeEcho(
        """
        @ConfigProperty(name = "my.codes") java.util.%s codes;
        String code; java.util.Map<String, Integer> uses = new java.util.HashMap<>(); int step;
        """
            .formatted(type),
        "code = %s; uses.put(code, 7); step = 7;".formatted(element));
    writeEnvFile(line);

    assertThat(withPart(SecretsTest::readFieldsAfterRun)).isEqualTo(Map.of("step", "7"));
  }

  @Test
  void elementOfAnyListIsConcealedButGarblesNoErrorMessage() {
    Secrets.addEnvFile(Map.of("OTHER_KEYS", "madeUpFirstKey,madeUpSecondKey"));

    assertThat(Secrets.concealIn("Bearer madeUpFirstKey")).isEqualTo("Bearer ${OTHER_KEYS}");
    assertThat(ErrorReport.rewordConfigProblem("my.madeUpFirstKey").message())
        .isEqualTo("my.madeUpFirstKey");
  }

  @Test
  void variableOfAnotherApplicationIsListedWithoutItsExpansion() throws Exception {
    writeEnvFile("QUARKUS_HTTP_PORT=${QUARKUS_HTTP_PORT:-8080}\nQUARKUS_TAG=${COMMIT::8}");

    assertThat(withPart(SecretsTest::printConfig).lines())
        .contains("quarkus.http.port=${QUARKUS_HTTP_PORT}", "quarkus.tag=${QUARKUS_TAG}");
  }

  @Test
  void directoryIsNoSecret() {
    Secrets.addEnvFile(Map.of("MY_PROJECT", directory.toString()));

    assertThat(Secrets.concealIn(directory + "/.env")).isEqualTo(directory + "/.env");
  }

  @Test
  void fieldsShowASettingFromAFile() throws Exception {
    declare("my.greeting");
    starter.addProperties("my.greeting=hello");

    Map<String, String> fields = withPart(SecretsTest::readFieldsAfterRun);

    assertThat(fields).isEqualTo(Map.of("key", "\"hello\""));
  }

  private static Map<String, String> readFieldsAfterRun(Part part) {
    Map<String, Supplier<Map<String, String>>> readers = new HashMap<>();
    Trace trace =
        new Trace() {
          @Override
          public void exposedFields(
              long timeNanos, String node, Supplier<Map<String, String>> reader) {
            readers.put(node, reader);
          }
        };
    Simulation.of(part, part.tests().get(0).but().timeLimit(1).build()).run(1, trace);
    return readers.values().iterator().next().get();
  }

  @ParameterizedTest
  @CsvSource({
    "GLOMERS_KAFKA_OFFSET_BLOCK, true",
    "%5c-kafka.glomers.gossip.interval, true",
    "glomers.part.again.nemesis[1], true",
    "GLOMERS_PASS_ENV, true",
    "GLOMERS_KAFKA_TOKEN, false",
    "GLOMERS_PART_TOKEN, false",
    "GLOMERS_GOSSIP_INTERVAL_TOKEN, false"
  })
  void prefixAloneMakesNoSettingOurs(String name, boolean isOurs) {
    assertThat(Secrets.isOwnSetting(name)).isEqualTo(isOurs);
  }
}
