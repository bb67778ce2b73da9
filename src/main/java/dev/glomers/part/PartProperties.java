package dev.glomers.part;

import dev.glomers.config.Configuration;
import dev.glomers.config.DeclaredProperties;
import dev.glomers.support.text.Shipped;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.eclipse.microprofile.config.spi.ConfigSource;

/** Knows which properties a part can set, and builds the configuration of its nodes. */
public final class PartProperties {
  /** The prefix of the properties that set the options of a part's test. */
  static final String FIRST_TEST_PREFIX = PartConfig.PREFIX + ".";

  /** The prefix of the properties in which a part's second test differs from its first. */
  static final String SECOND_TEST_PREFIX = PartConfig.PREFIX + ".again.";

  private PartProperties() {}

  /** Returns the names of all properties that a part can set. */
  public static Set<String> names() {
    Set<String> names = new LinkedHashSet<>();
    for (String option : Shipped.TEST_OPTIONS) {
      // A list may also be written with indexes, such as nemesis[0]=kill.
      for (String suffix : List.of(option, option + "[*]")) {
        names.add(FIRST_TEST_PREFIX + suffix);
        names.add(SECOND_TEST_PREFIX + suffix);
      }
    }
    names.addAll(DeclaredProperties.all());
    return names;
  }

  /** Returns the configuration that a real or a simulated node gets from a part's sources. */
  public static Configuration configurationOf(List<ConfigSource> sources) {
    return new Configuration(sources, new SolutionInterceptor(), PartProperties::names);
  }
}
