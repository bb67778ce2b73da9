package dev.glomers.part;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.gossip.GossipConfig;
import dev.glomers.simulation.Simulation;
import io.smallrye.config.EnvConfigSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class FormerPropertiesTest {
  @TempDir Path directory;

  static List<Path> profiles() throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("src/test/resources/released"))) {
      return files
          .filter(file -> file.getFileName().toString().matches("application-.*\\.properties"))
          .sorted()
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("profiles")
  void aReleasedProfileRuns(Path profile) {
    Part part = new Part("old", Part.sources(List.of(profile)));
    OfficialTest test = part.tests().get(0).but().timeLimit(2).rate(20).build();
    assertThat(Simulation.of(part, test).run(1).anomalies()).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("profiles")
  void aReleasedPartKeepsItsName(Path profile) {
    String name = profile.getFileName().toString().replaceAll("^application-|\\.properties$", "");
    assertThat(Parts.find().names()).contains(name);
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          broadcast broadcast.interval=0ms,                      MESH MEMORY RECEIVED 0 0
          broadcast broadcast.interval=0.5s,                     STAR MEMORY RECEIVED 500 0
          broadcast broadcast.interval=1s gossip.interval=2s,    STAR MEMORY RECEIVED 2000 0
          broadcast broadcast.acknowledge=replicated,            STAR MEMORY REPLICATED 0 0
          broadcast txn.flush-interval=1s service-timeout=1s,    STAR MEMORY RECEIVED 0 0
          counter,                                               STAR SEQ_KV STORED 1000 0
          counter counter.acknowledge=received,                  STAR SEQ_KV RECEIVED 1000 1000
          counter durability=seq-kv,                             STAR SEQ_KV RECEIVED 0 0
          counter part.workload=pn-counter,                      STAR MEMORY RECEIVED 0 0
          kafka kafka.log=LIN_KV kafka.lin-kv.linger=9ms,        STAR LIN_KV STORED 100 9
          kafka kafka.log=lin-kv kafka.replicated.acks=local,    STAR LIN_KV STORED 100 4
          kafka kafka.log=replicated kafka.replicated.acks=all,  MESH MEMORY ALL 110 0
          txn,                                                   STAR MEMORY RECEIVED 200 0
          txn txn.flush-interval=50ms,                           STAR MEMORY RECEIVED 50 0
          """)
  void aFileMeansWhatItMeant(String file, String gossip) throws IOException {
    assertThat(gossip(part(file, Map.of()))).isEqualTo(gossip);
  }

  @Test
  void aFormerVariableOverridesAFileAndIsSavedByTodaysName() throws IOException {
    Part part = part("txn gossip.interval=1s", Map.of("GLOMERS_TXN_FLUSH_INTERVAL", "7ms"));
    assertThat(part.overridden()).isEqualTo(Map.of("glomers.gossip.interval", "7ms"));
  }

  @Test
  void aVariableOverridesAFormerFile() throws IOException {
    Part part = part("kafka kafka.log=lin-kv", Map.of("GLOMERS_DURABILITY", "disk"));
    assertThat(gossip(part)).contains("DISK");
  }

  @ParameterizedTest
  @CsvSource({"kafka.log=paper, kafka.log: no such value: paper", "kafka.lgo=memory, kafka.lgo"})
  void aSlipIsNamed(String property, String words) {
    assertThatThrownBy(() -> gossip(part("kafka " + property, Map.of())))
        .hasMessageContaining(words);
  }

  /** The words of a file are a challenge, and then properties without their prefix. */
  private Part part(String words, Map<String, String> variables) throws IOException {
    String text = (" part.workload=g-counter challenge=" + words).replace(" ", "\nglomers.");
    Path file = Files.writeString(directory.resolve("part.properties"), text);
    List<ConfigSource> sources = Part.sources(List.of(file));
    sources.add(new EnvConfigSource(variables, EnvConfigSource.ORDINAL));
    return new Part("old", sources);
  }

  private static String gossip(Part part) {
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
