package dev.glomers.config.source;

import io.smallrye.config.ConfigSourceContext;
import io.smallrye.config.ConfigSourceFactory;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.common.MapBackedConfigSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.config.spi.ConfigSource;

/** Supplies the defaults in which {@code counter} and {@code txn} differ from other challenges. */
public final class ChallengeDefaults implements ConfigSourceFactory {
  @Override
  public Iterable<ConfigSource> getConfigSources(ConfigSourceContext config) {
    String challenge = explicitValue(config, "glomers.challenge");
    Map<String, String> defaults = new HashMap<>();
    if (challenge.equals("txn")) {
      defaults.put("glomers.gossip.interval", "200ms");
    } else if (challenge.equals("counter")
        && explicitValue(config, "glomers.part.workload").equals("g-counter")
        && explicitValue(config, "glomers.durability").isEmpty()
        && explicitValue(config, "glomers.gossip.durability").isEmpty()) {
      defaults.put("glomers.durability", "seq-kv");
      defaults.put("glomers.gossip.acknowledge", "stored");
      defaults.put("glomers.gossip.interval", "1s");
    }
    // A key with a profile's prefix is the user's, even in a source with a lower priority.
    defaults.keySet().removeIf(name -> !explicitValue(config, name).isEmpty());
    return List.of(
        new MapBackedConfigSource("default of " + challenge, defaults, Ordinals.DEFAULTS + 1) {});
  }

  /** Returns the value that the user set for a property, or "" if it is unset or only a default. */
  private static String explicitValue(ConfigSourceContext config, String name) {
    ConfigValue value = config.getValue(name);
    if (value == null || value.getValue() == null) {
      return "";
    }
    boolean isDefault =
        value.getProfile() == null && value.getConfigSourceOrdinal() <= Ordinals.DEFAULTS;
    return isDefault ? "" : value.getValue().strip();
  }
}
