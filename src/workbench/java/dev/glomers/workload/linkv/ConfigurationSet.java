package dev.glomers.workload.linkv;

import dev.glomers.protocol.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A set of configurations in which no member {@linkplain Configuration#subsumes subsumes} another.
 */
final class ConfigurationSet {
  /** The components that two configurations must share for one to subsume the other. */
  private record GroupKey(Json value, SlotSet linearized) {}

  private final Map<GroupKey, List<Configuration>> groups = new LinkedHashMap<>();

  /**
   * Adds a configuration and removes the members that it subsumes. Returns false, and changes
   * nothing, if a member subsumes the new configuration.
   */
  boolean add(Configuration configuration) {
    GroupKey key = new GroupKey(configuration.value(), configuration.linearized());
    List<Configuration> group = groups.computeIfAbsent(key, unused -> new ArrayList<>());
    for (Configuration member : group) {
      if (member.subsumes(configuration)) {
        return false;
      }
    }
    group.removeIf(configuration::subsumes);
    group.add(configuration);
    return true;
  }

  List<Configuration> toList() {
    List<Configuration> configurations = new ArrayList<>();
    groups.values().forEach(configurations::addAll);
    return configurations;
  }
}
