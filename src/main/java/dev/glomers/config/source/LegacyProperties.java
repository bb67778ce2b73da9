package dev.glomers.config.source;

import dev.glomers.support.error.InvalidSettingException;
import dev.glomers.support.text.Notice;
import io.smallrye.config.ConfigSourceContext;
import io.smallrye.config.ConfigSourceFactory;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.SmallRyeConfigBuilder;
import io.smallrye.config.common.MapBackedConfigSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.eclipse.microprofile.config.spi.ConfigSource;

/**
 * Translates deprecated properties into the current ones, so that old configuration files keep
 * their meaning. The deprecated properties belong to versions in which each challenge had its own
 * replication code and settings, such as {@code glomers.txn.flush-interval}, instead of the shared
 * {@code glomers.gossip.*}. This class also supplies the defaults on which those files rely.
 *
 * <p>SmallRye Config's relocation of properties is not enough here: it maps one name to one other
 * name, whereas a translation depends on the value and on the challenge.
 */
public final class LegacyProperties implements ConfigSourceFactory {
  private static final String PREFIX = "glomers.";

  private static final String ANY_VALUE = ".+";
  private static final String ZERO_DURATION = "[^1-9]+";
  private static final String POSITIVE_DURATION = ".*[1-9].*";

  /**
   * The translation of one deprecated property, for some or all of its values.
   *
   * @param name the deprecated name, without the prefix {@code glomers.}
   * @param valuePattern a regular expression for the values to which this rule applies
   * @param settings the replacements as {@code name=value}, without the prefix, where {@code $0}
   *     stands for the deprecated property's value; empty if the property has no effect
   */
  private record Rule(String name, String valuePattern, List<String> settings) {
    Rule(String name, String valuePattern, String... settings) {
      this(name, valuePattern, List.of(settings));
    }

    /** Tests a value as SmallRye Config reads an enum: in any case, with _ and - equivalent. */
    boolean appliesTo(String value) {
      return value.replace('_', '-').matches("(?i)" + valuePattern);
    }
  }

  /** If two deprecated properties set the same current property, the later in this list wins. */
  private static final List<Rule> RULES =
      List.of(
          new Rule("service-timeout", ANY_VALUE),
          new Rule(
              "broadcast.interval", ZERO_DURATION, "gossip.interval=$0", "gossip.topology=mesh"),
          new Rule(
              "broadcast.interval",
              POSITIVE_DURATION,
              "gossip.interval=$0",
              "gossip.topology=star"),
          new Rule("broadcast.guard", ANY_VALUE, "gossip.guard=$0"),
          new Rule("broadcast.ack-delay", ANY_VALUE, "gossip.ack-delay=$0"),
          new Rule("broadcast.retry-interval", ANY_VALUE, "gossip.retry-interval=$0"),
          new Rule("broadcast.catch-up-delay", ANY_VALUE, "gossip.catch-up-delay=$0"),
          new Rule("broadcast.acknowledge", ANY_VALUE, "gossip.acknowledge=$0"),
          new Rule("broadcast.reply-timeout", ANY_VALUE),
          new Rule("counter.interval", ANY_VALUE, "gossip.interval=$0"),
          new Rule(
              "counter.acknowledge",
              "stored",
              "durability=seq-kv",
              "gossip.acknowledge=$0",
              "gossip.store-delay=0s"),
          new Rule(
              "counter.acknowledge",
              "received",
              "durability=seq-kv",
              "gossip.acknowledge=$0",
              "gossip.store-delay=${glomers.gossip.interval}"),
          new Rule("kafka.log", "memory", "durability=memory", "gossip.acknowledge=received"),
          new Rule(
              "kafka.log",
              "replicated",
              "durability=memory",
              "gossip.acknowledge=received",
              "gossip.interval=110ms"),
          new Rule(
              "kafka.log",
              "lin-kv",
              "durability=lin-kv",
              "gossip.acknowledge=stored",
              "gossip.interval=100ms",
              "gossip.store-delay=4ms"),
          new Rule("kafka.lin-kv.linger", ANY_VALUE, "gossip.store-delay=$0"),
          new Rule("kafka.lin-kv.refresh-interval", ANY_VALUE, "gossip.interval=$0"),
          new Rule("kafka.lin-kv.idle-refresh-interval", ANY_VALUE),
          new Rule("kafka.lin-kv.chunk-size", ANY_VALUE),
          new Rule("kafka.replicated.acks", "local", "gossip.acknowledge=received"),
          new Rule(
              "kafka.replicated.acks",
              "reachable",
              "gossip.acknowledge=$0",
              "gossip.topology=mesh"),
          new Rule("kafka.replicated.acks", "all", "gossip.acknowledge=$0", "gossip.topology=mesh"),
          new Rule("kafka.replicated.batch-interval", ANY_VALUE, "gossip.interval=$0"),
          new Rule("kafka.replicated.retry-interval", ANY_VALUE, "gossip.retry-interval=$0"),
          new Rule("kafka.replicated.offset-block", ANY_VALUE, "kafka.offset-block=$0"),
          new Rule("kafka.replicated.max-in-flight", ANY_VALUE),
          new Rule("txn.flush-interval", ANY_VALUE, "gossip.interval=$0"),
          new Rule("txn.retry-interval", ANY_VALUE, "gossip.retry-interval=$0"));

  /** Makes a configuration translate the deprecated properties instead of rejecting them. */
  public static SmallRyeConfigBuilder addTo(SmallRyeConfigBuilder builder) {
    for (String name : names()) {
      builder.withMappingIgnore(name);
    }
    return builder.withSources(new LegacyProperties());
  }

  /**
   * Removes {@code glomers.challenge=none}, which the shared files of earlier releases contain as a
   * placeholder. It must not hide a part's challenge that is set in a source with a lower priority.
   */
  static void removePlaceholder(Map<String, String> fileContent) {
    fileContent.remove(PREFIX + "challenge", "none");
  }

  /** Returns the full names of all deprecated properties, in the order of the rules. */
  static Set<String> names() {
    Set<String> names = new LinkedHashSet<>();
    for (Rule rule : RULES) {
      names.add(PREFIX + rule.name());
    }
    return names;
  }

  @Override
  public Iterable<ConfigSource> getConfigSources(ConfigSourceContext config) {
    String challenge = explicitValue(config, PREFIX + "challenge");
    Map<String, ConfigSource> sourceByProperty = new HashMap<>();
    for (String setting : legacyDefaults(challenge, config)) {
      if (explicitValue(config, setting.substring(0, setting.indexOf('='))).isEmpty()) {
        addSources(
            sourceByProperty, List.of(setting), Ordinals.DEFAULTS + 1, "default of " + challenge);
      }
    }
    for (String name : names()) {
      String value = isRelevant(name, challenge, config) ? explicitValue(config, name) : "";
      if (!value.isEmpty()) {
        List<String> replacements = translate(name, value);
        int ordinal = Ordinals.ofTranslation(config.getValue(name).getConfigSourceOrdinal());
        addSources(sourceByProperty, replacements, ordinal, "translation of " + name);
        warnOnce(name + "=" + value, replacements);
      }
    }
    return sourceByProperty.values();
  }

  /**
   * Returns the settings, as {@code name=value}, that old files for this challenge take for granted
   * and that differ from the defaults of the gossip engine.
   */
  private static List<String> legacyDefaults(String challenge, ConfigSourceContext config) {
    if (challenge.equals("counter")
        && explicitValue(config, PREFIX + "part.workload").equals("g-counter")
        && explicitValue(config, PREFIX + "durability").isEmpty()
        && explicitValue(config, PREFIX + "gossip.durability").isEmpty()) {
      return List.of(
          PREFIX + "durability=seq-kv",
          PREFIX + "gossip.acknowledge=stored",
          PREFIX + "gossip.interval=1s");
    }
    return challenge.equals("txn") ? List.of(PREFIX + "gossip.interval=200ms") : List.of();
  }

  /**
   * Returns whether a deprecated property applies to the configured challenge. A property applies
   * only to the challenge in its name, except {@code service-timeout}, which applies to all.
   * Furthermore, {@code kafka.lin-kv.*} applies only if the log is stored in lin-kv, and {@code
   * kafka.replicated.*} only if it is not.
   */
  private static boolean isRelevant(String name, String challenge, ConfigSourceContext config) {
    if (!name.startsWith(challenge + ".", PREFIX.length())) {
      return name.endsWith(".service-timeout");
    }
    boolean forLinKvLog = name.contains(".lin-kv.");
    boolean forReplicatedLog = name.contains(".replicated.");
    if (!(forLinKvLog || forReplicatedLog) || explicitValue(config, name).isEmpty()) {
      return true;
    }
    String log = explicitValue(config, PREFIX + "kafka.log");
    String storage = log.isEmpty() ? explicitValue(config, PREFIX + "durability") : log;
    boolean logIsInLinKv = storage.matches("(?i)lin[-_]kv");
    return forLinKvLog == logIsInLinKv;
  }

  /** Returns the current settings, as {@code name=value}, that replace a deprecated setting. */
  private static List<String> translate(String name, String value) {
    List<String> allowedValues = new ArrayList<>();
    for (Rule rule : RULES) {
      if (name.equals(PREFIX + rule.name())) {
        if (rule.appliesTo(value)) {
          return rule.settings().stream()
              .map(setting -> PREFIX + setting.replace("$0", value))
              .toList();
        }
        allowedValues.add(rule.valuePattern());
      }
    }
    throw new InvalidSettingException(
        "%s: no such value: %s (allowed: %s)"
            .formatted(name, value, String.join(", ", allowedValues)));
  }

  /**
   * Adds a separate configuration source for each {@code name=value}, because a source has a single
   * ordinal (priority) and the properties need different ones. A setting replaces an earlier value
   * of the same property, but never lowers the property's ordinal.
   */
  private static void addSources(
      Map<String, ConfigSource> sourceByProperty,
      List<String> settings,
      int minOrdinal,
      String sourceName) {
    for (String setting : settings) {
      int separator = setting.indexOf('=');
      String name = setting.substring(0, separator);
      String value = setting.substring(separator + 1);
      ConfigSource earlier = sourceByProperty.get(name);
      int ordinal = earlier == null ? minOrdinal : Math.max(minOrdinal, earlier.getOrdinal());
      sourceByProperty.put(
          name, new MapBackedConfigSource(sourceName, Map.of(name, value), ordinal) {});
    }
  }

  private static void warnOnce(String setting, List<String> replacements) {
    String advice =
        replacements.isEmpty()
            ? " and has no effect"
            : "; replace it with " + String.join(", ", replacements);
    Notice.printOnce(setting + " is deprecated" + advice);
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
