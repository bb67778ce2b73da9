package dev.glomers.manual;

import static io.smallrye.config.common.utils.StringUtil.skewer;

import dev.glomers.consensus.Consensus;
import dev.glomers.consensus.ConsensusConfig;
import dev.glomers.gossip.Gossip;
import dev.glomers.gossip.GossipConfig;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.support.index.ClassIndex;
import jakarta.inject.Named;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generates the manual's tables of the values that are in effect for each built-in part. */
class PartValuesReferenceTest {
  private static final String PAGE = "reference/properties.md";

  @Test
  void tableShowsTheEffectiveGossipSettingsOfEachPart() throws IOException {
    StringBuilder table =
        new StringBuilder(
            """
            | Part | `interval` | `topology` | `acknowledge` | `durability` |
            | --- | --- | --- | --- | --- |
            """);
    for (Part part : partsThatInject(Gossip.class)) {
      GossipConfig config = part.config(GossipConfig.class);
      table.append(
          row(
              part,
              format(config.interval()),
              format(config.topology()),
              format(config.acknowledge()),
              format(config.durability())));
    }
    new GeneratedSection(PAGE, "gossip values").assertIsUpToDate(table.toString());
  }

  @Test
  void tableShowsTheEffectiveRaftSettingsOfEachPart() throws IOException {
    StringBuilder table =
        new StringBuilder(
            """
            | Part | `interval` | `short-interval` | `durability` |
            | --- | --- | --- | --- |
            """);
    for (Part part : partsThatInject(Consensus.class)) {
      ConsensusConfig config = part.config(ConsensusConfig.class);
      table.append(
          row(
              part,
              format(config.interval()),
              format(config.shortInterval()),
              format(config.durability())));
    }
    new GeneratedSection(PAGE, "consensus values").assertIsUpToDate(table.toString());
  }

  /** Returns the parts whose challenge class has a constructor parameter of the given type. */
  private static List<Part> partsThatInject(Class<?> engine) {
    List<String> challenges =
        ClassIndex.annotatedBy(Named.class).stream()
            .filter(
                type ->
                    Stream.of(type.getConstructors())
                        .anyMatch(
                            constructor ->
                                List.of(constructor.getParameterTypes()).contains(engine)))
            .map(type -> type.getAnnotation(Named.class).value())
            .toList();
    return Parts.find().matching("all").stream()
        .filter(part -> challenges.contains(part.challenge()))
        .toList();
  }

  private static String row(Part part, String... values) {
    return "| [%1$s](../../../config/application-%1$s.properties) | %2$s |\n"
        .formatted(part.name(), String.join(" | ", values));
  }

  private static String format(Duration duration) {
    return duration.toMillisPart() == 0 ? duration.toSeconds() + "s" : duration.toMillis() + "ms";
  }

  private static String format(Enum<?> constant) {
    return skewer(constant.name());
  }
}
