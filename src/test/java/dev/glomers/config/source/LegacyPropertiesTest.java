package dev.glomers.config.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.Released;
import dev.glomers.gossip.GossipConfig;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.PartSources;
import dev.glomers.part.Parts;
import dev.glomers.simulation.Simulation;
import io.smallrye.config.EnvConfigSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class LegacyPropertiesTest {
  @TempDir Path directory;

  /** Returns the parts' files of all releases. Files with equal names and settings count once. */
  static Collection<Path> releasedPartFiles() {
    Map<List<?>, Path> distinctFiles = new LinkedHashMap<>();
    for (Path file : Released.samples("**/application-*.properties")) {
      Map<String, String> settings = ConfigFile.read(file).toSource(0).getProperties();
      distinctFiles.putIfAbsent(List.of(file.getFileName(), Map.copyOf(settings)), file);
    }
    return distinctFiles.values();
  }

  @ParameterizedTest
  @MethodSource("releasedPartFiles")
  void partFileOfAnEarlierReleaseStillSimulatesWithoutAnomalies(Path file) {
    Part part = new Part("old", sourcesOf(file));
    OfficialTest test = part.tests().get(0).but().timeLimit(2).rate(20).build();
    assertThat(Simulation.of(part, test).run(1).anomalies()).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("releasedPartFiles")
  void everyPartOfAnEarlierReleaseStillExistsUnderItsName(Path file) {
    String name = file.getFileName().toString().replaceAll("^application-|\\.properties$", "");
    assertThat(Parts.find().names()).contains(name);
  }

  /**
   * In each row, the first column is a challenge followed by the properties in its file. The second
   * column is the expected gossip configuration: topology, durability, acknowledgment mode,
   * interval in milliseconds, and store delay in milliseconds.
   */
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          broadcast broadcast.interval=0ms,                      MESH TEMPORARY RECEIVED 0 0
          broadcast broadcast.interval=0.5s,                     STAR TEMPORARY RECEIVED 500 0
          broadcast broadcast.interval=1s gossip.interval=2s,    STAR TEMPORARY RECEIVED 2000 0
          broadcast broadcast.acknowledge=replicated,            STAR TEMPORARY REPLICATED 0 0
          broadcast txn.flush-interval=1s service-timeout=1s,    STAR TEMPORARY RECEIVED 0 0
          counter,                                               STAR SEQ_KV STORED 1000 0
          counter counter.acknowledge=received,                  STAR SEQ_KV RECEIVED 1000 1000
          counter durability=seq-kv,                             STAR SEQ_KV RECEIVED 0 0
          counter part.workload=pn-counter,                      STAR TEMPORARY RECEIVED 0 0
          kafka kafka.log=LIN_KV kafka.lin-kv.linger=9ms,        STAR LIN_KV STORED 100 9
          kafka kafka.log=lin-kv kafka.replicated.acks=local,    STAR LIN_KV STORED 100 4
          kafka kafka.log=replicated kafka.replicated.acks=all,  MESH MEMORY ALL 110 0
          txn,                                                   STAR TEMPORARY RECEIVED 200 0
          txn txn.flush-interval=50ms,                           STAR TEMPORARY RECEIVED 50 0
          """)
  void deprecatedPropertiesTranslateToEquivalentGossipSettings(String settings, String expected)
      throws IOException {
    assertThat(describeGossipConfig(part(settings, Map.of()))).isEqualTo(expected);
  }

  @Test
  void deprecatedEnvironmentVariableOverridesTheFileAndIsListedUnderItsCurrentName()
      throws IOException {
    Part part = part("txn gossip.interval=1s", Map.of("GLOMERS_TXN_FLUSH_INTERVAL", "7ms"));
    assertThat(part.overridden()).isEqualTo(Map.of("glomers.gossip.interval", "7ms"));
  }

  @Test
  void environmentVariableOverridesADeprecatedPropertyInAFile() throws IOException {
    Part part = part("kafka kafka.log=lin-kv", Map.of("GLOMERS_DURABILITY", "disk"));
    assertThat(describeGossipConfig(part)).contains("DISK");
  }

  @ParameterizedTest
  @CsvSource({
    "kafka.log=paper, 'kafka.log: no such value: paper (allowed: memory, replicated, lin-kv)'",
    "kafka.lgo=memory, kafka.lgo"
  })
  void invalidValueOrMisspelledNameOfADeprecatedPropertyIsReported(
      String property, String message) {
    assertThatThrownBy(() -> describeGossipConfig(part("kafka " + property, Map.of())))
        .hasMessageContaining(message);
  }

  /**
   * Creates a part from a temporary configuration file and the given environment variables.
   *
   * @param settings the name of a challenge, followed by the file's properties as {@code
   *     name=value} without the prefix {@code glomers.}, all separated by spaces
   */
  private Part part(String settings, Map<String, String> variables) throws IOException {
    String text = (" part.workload=g-counter challenge=" + settings).replace(" ", "\nglomers.");
    Path file = Files.writeString(directory.resolve("part.properties"), text);
    List<ConfigSource> sources = sourcesOf(file);
    sources.add(new EnvConfigSource(variables, EnvConfigSource.ORDINAL));
    return new Part("old", sources);
  }

  /** Returns a mutable list of the sources of a part that consists of one file. */
  private static List<ConfigSource> sourcesOf(Path file) {
    List<ConfigSource> sources = PartSources.find().sourcesOf(null);
    sources.add(ConfigFile.read(file).toSource(266));
    return sources;
  }

  private static String describeGossipConfig(Part part) {
    GossipConfig config = part.config(GossipConfig.class);
    return "%s %s %s %d %d"
        .formatted(
            config.topology(),
            config.durability(),
            config.acknowledge(),
            config.interval().toMillis(),
            config.storeDelay().toMillis());
  }
}
