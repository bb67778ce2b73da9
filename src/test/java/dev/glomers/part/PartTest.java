package dev.glomers.part;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.config.source.ConfigFile;
import dev.glomers.part.Figures.Figure;
import io.smallrye.config.ConfigValidationException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PartTest {
  @TempDir Path config;

  @Test
  void flagsOfAPartsTestMatchTheOfficialMaelstromCommandLine() {
    Part part = Parts.find().get("2-unique-ids");
    assertThat(part.tests())
        .singleElement()
        .satisfies(
            test ->
                assertThat(test.flags())
                    .containsExactly(
                        "-w unique-ids --node-count 3 --time-limit 30 --rate 1000"
                            .concat(" --nemesis partition --availability total")
                            .split(" ")));
  }

  @Test
  void propertiesWithThePrefixAgainDefineASecondTestBasedOnTheFirst() throws IOException {
    Part part =
        part(
            """
            glomers.part.workload=txn-rw-register
            glomers.part.node-count=2
            glomers.part.time-limit=20
            glomers.part.again.nemesis=partition
            """);
    List<OfficialTest> tests = part.tests();
    assertThat(tests).hasSize(2);
    assertThat(tests.get(0).flags()).doesNotContain("--nemesis");
    assertThat(tests.get(1).flags())
        .containsAll(tests.get(0).flags())
        .containsSubsequence("--nemesis", "partition");
  }

  @Test
  void durationsInLimitsAndGoalsAreConvertedToMilliseconds() throws IOException {
    Part part =
        part(
            """
            glomers.part.workload=broadcast
            glomers.part.node-count=25
            glomers.part.time-limit=20
            glomers.part.limit.msgs-per-op=30
            glomers.part.limit.latency-median=400ms
            glomers.part.goal.worst-lag=0.3s
            """);
    assertThat(part.limit().values())
        .isEqualTo(Map.of(Figure.MSGS_PER_OP, 30.0, Figure.LATENCY_MEDIAN, 400.0));
    assertThat(part.goal().values()).isEqualTo(Map.of(Figure.WORST_LAG, 300.0));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"node-count=many", "time-limit=0", "limit.msgs-per-opp=30", "agian.rate=1"})
  void invalidOrMisspelledPropertyIsRejectedWithItsName(String property) throws IOException {
    Part part = part("glomers.part.workload=broadcast\nglomers.part." + property);
    assertThatThrownBy(part::tests)
        .isInstanceOf(ConfigValidationException.class)
        .hasMessageContaining("glomers.part." + property.replaceFirst("=.*", ""));
  }

  @Test
  void partNeedsAWorkloadOnlyForItsTests() throws IOException {
    Part part = part("glomers.part.limit.msgs-per-op=30");

    assertThat(part.limit().values()).containsOnlyKeys(Figure.MSGS_PER_OP);
    assertThatThrownBy(part::tests)
        .hasMessageContainingAll("a part has no workload", "%a part.glomers.part.workload=");
  }

  @Test
  void testOptionsMissingFromThePartFileHaveMaelstromsDefaults() throws IOException {
    assertThat(part("glomers.part.workload=echo").tests())
        .containsExactly(OfficialTest.of("echo").build());
  }

  @Test
  void testOptionsWrittenToAPartFileAreReadBackUnchanged() throws IOException {
    StringBuilder file = new StringBuilder("glomers.part.workload=echo\n");
    OfficialTest test =
        OfficialTest.of("echo")
            .nodeCount(3)
            .nemesis(List.of("kill", "loss"))
            .with(TestOption.FAULTS, List.of())
            .with(TestOption.OPERATIONS, List.of(1, 2))
            .build();
    test.options()
        .forEach(
            (name, value) ->
                file.append("glomers.part.%s=%s\n".formatted(name.substring(2), value)));
    assertThat(part(file.toString()).tests()).containsExactly(test);
    assertThat(test.flags())
        .as("the flags for Maelstrom omit --faults and --operations, which Maelstrom lacks")
        .containsExactly("-w echo --node-count 3 --time-limit 60 --nemesis kill,loss".split(" "));
  }

  @ParameterizedTest
  @CsvSource({"UTF-8, true", "UTF-16LE, true", "UTF-16BE, true", "ISO-8859-1, false"})
  void partFileIsReadInCommonEncodingsWithCrlfAndTrailingWhitespace(
      Charset charset, boolean hasByteOrderMark) throws IOException {
    String text =
        """
        glomers.challenge=broadcast
        # caf\u00e9
        glomers.part.workload = broadcast
        glomers.part.node-count=3
        glomers.part.nemesis=partition, kill
        glomers.part.withstands=loss, pause
        """;
    Path file = config.resolve("part.properties");
    Files.writeString(
        file, (hasByteOrderMark ? "\ufeff" : "") + text.replace("\n", " \t\r\n"), charset);
    Part part = new Part("a part", List.of(ConfigFile.read(file).toSource(260)));
    assertThat(part.challenge()).isEqualTo("broadcast");
    assertThat(part.toleratedFaults()).containsExactly("loss", "pause");
    assertThat(part.tests())
        .containsExactly(
            OfficialTest.of("broadcast")
                .nodeCount(3)
                .nemesis(List.of("partition", "kill"))
                .build());
  }

  @Test
  void malformedUnicodeEscapeIsReportedWithTheFileName() {
    assertThatThrownBy(() -> part("glomers.data-dir=C:\\users"))
        .hasMessageContaining("part.properties: line 2: a backslash");
  }

  @Test
  void listOptionAcceptsIndexedPropertySyntax() throws IOException {
    Part part = part("glomers.part.workload=echo\nglomers.part.nemesis[0]=kill");
    assertThat(part.tests().get(0).nemesis()).containsExactly("kill");
  }

  /** Creates a part from a temporary configuration file with these properties. */
  private Part part(String properties) throws IOException {
    String text = "glomers.challenge=none\n" + properties;
    Path file = Files.writeString(config.resolve("part.properties"), text);
    return new Part("a part", List.of(ConfigFile.read(file).toSource(260)));
  }
}
