package dev.glomers.part;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.config.CommandLineProperties;
import dev.glomers.gossip.GossipConfig;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that {@link Part#with} has the same effect as the option {@code -D}. */
@Isolated("sets system properties")
class PartOverridesTest {
  private static final String GUARD = "glomers.gossip.guard";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "3d | glomers.gossip.interval=7ms",
        "3d | glomers.durability=disk",
        "3d | glomers.solution=textbook glomers.textbook.batch-delay=1s",
        "3d | glomers.challenge=${other} other=echo",
        "3d | glomers.part.node-count=3 glomers.part.again.nemesis[0]=kill",
        "3c | glomers.part.nemesis= glomers.part.limit.msgs-per-op=2",
        "3d | %3d-broadcast.glomers.gossip.guard=1ms %other.glomers.gossip.interval=1s"
      })
  void overrideGivesTheSamePartAsTheOption(String name, String settings) {
    Map<String, String> properties =
        Stream.of(settings.split(" "))
            .map(setting -> setting.split("=", 2))
            .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));

    List<Object> overridden = describe(Parts.find().get(name).with(properties));

    assertThat(overridden)
        .isEqualTo(withOptions(properties, () -> describe(Parts.find().get(name))))
        .isNotEqualTo(describe(Parts.find().get(name)));
  }

  @Test
  void overrideOutranksTheOptionAndEarlierOverrides() {
    Part part = Parts.find().get("3d").with(Map.of(GUARD, "2ms")).with(Map.of(GUARD, "3ms"));
    assertThat(withOptions(Map.of(GUARD, "1ms"), () -> part.config(GossipConfig.class).guard()))
        .hasMillis(3);
  }

  @Test
  void misspelledOverrideIsRejected() {
    assertThatThrownBy(() -> Parts.find().get("3d").with(Map.of(GUARD + "s", "1ms")).tests())
        .hasMessageContaining(GUARD + "s");
  }

  private static List<Object> describe(Part part) {
    Map<String, String> settings = new TreeMap<>();
    part.settings().forEach(value -> settings.put(value.getName(), value.getValue()));
    return List.of(
        part.challenge(),
        part.tests(),
        part.limit(),
        part.rawProperties(),
        part.overridden(),
        settings);
  }

  private static <T> T withOptions(Map<String, String> properties, Supplier<T> action) {
    CommandLineProperties.set(properties);
    try {
      return action.get();
    } finally {
      CommandLineProperties.clear();
    }
  }
}
