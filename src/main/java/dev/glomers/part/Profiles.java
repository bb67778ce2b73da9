package dev.glomers.part;

import static io.smallrye.config.ProfileConfigSourceInterceptor.activeName;

import io.quarkus.runtime.LaunchMode;
import io.smallrye.config.common.utils.StringUtil;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;

/**
 * Answers questions about Quarkus's configuration profiles from the files alone. The answers are
 * needed before Quarkus starts, because they decide how it starts.
 */
final class Profiles {
  /** The profiles that Quarkus activates by itself, one for each launch mode. */
  static final List<String> OF_LAUNCH_MODES = List.of("prod", "dev", "test");

  private static final String PARENT = "quarkus.config.profile.parent";
  private static final String WORKLOAD = PartConfig.PREFIX + ".workload";

  private final ConfigFiles files;

  Profiles(ConfigFiles files) {
    this.files = files;
  }

  /** Returns the profiles that {@code quarkus.profile} lists, in ascending order of priority. */
  List<String> requested() {
    return lookUpList(LaunchMode.current().getProfileKey());
  }

  /**
   * Returns all profiles that are active if the given ones are selected, in ascending order of
   * priority. The result adds their parents, and begins with the profile of the launch mode, such
   * as {@code prod}, unless the selection names such a profile itself.
   */
  List<String> activatedBy(List<String> selected) {
    Set<String> active = new LinkedHashSet<>();
    addWithParents(lookUpList(PARENT), active);
    if (Collections.disjoint(selected, OF_LAUNCH_MODES)) {
      addWithParents(List.of(LaunchMode.current().getDefaultProfile()), active);
    }
    addWithParents(selected, active);
    return List.copyOf(active);
  }

  private void addWithParents(List<String> profiles, Set<String> active) {
    for (String profile : profiles) {
      addWithParents(lookUpList("%" + profile + "." + PARENT), active);
      active.add(profile);
    }
  }

  /** Returns whether a challenge is selected even if no profile is active. */
  boolean hasChallengeWithoutProfile() {
    String challenge = lookUp(ConfigFile.CHALLENGE);
    return challenge != null && !challenge.isEmpty() && !challenge.equals(ConfigFile.NO_CHALLENGE);
  }

  /**
   * Returns whether a profile is a part, which selects a challenge or a workload. Any other profile
   * only adjusts the settings of a part.
   */
  boolean isPart(String profile) {
    return !OF_LAUNCH_MODES.contains(profile)
        && (sets(profile, ConfigFile.CHALLENGE) || definesTest(profile));
  }

  /** Returns whether a profile describes a test, which it does by naming a workload. */
  boolean definesTest(String profile) {
    return sets(profile, WORKLOAD);
  }

  /** Returns whether a property is set by a profile's file, or by a key for that profile. */
  private boolean sets(String profile, String property) {
    List<ConfigSource> sources = new ArrayList<>(files.readProfiles(List.of(profile)));
    // A profile with a file of its own may inherit the property from a shared file.
    boolean hasFile = !sources.isEmpty();
    sources.addAll(files.sharedSources());
    for (ConfigSource source : sources) {
      for (String key : source.getPropertyNames()) {
        if ((hasFile || key.startsWith("%"))
            && activeName(key, List.of(profile)).equals(property)) {
          return true;
        }
      }
    }
    return false;
  }

  private List<String> lookUpList(String property) {
    String list = lookUp(property);
    List<String> elements = new ArrayList<>();
    if (list != null) {
      for (String element : list.split(",", -1)) {
        if (!element.isBlank()) {
          elements.add(element.strip());
        }
      }
    }
    return elements;
  }

  /** Returns a property's value from the system properties, the environment or a shared file. */
  private @Nullable String lookUp(String property) {
    String variable =
        StringUtil.replaceNonAlphanumericByUnderscores(property).toUpperCase(Locale.ROOT);
    String value = System.getProperty(property, System.getenv(variable));
    if (value != null) {
      return value;
    }
    int highestOrdinal = Integer.MIN_VALUE;
    for (ConfigSource source : files.sharedSources()) {
      if (source.getOrdinal() > highestOrdinal && source.getValue(property) != null) {
        highestOrdinal = source.getOrdinal();
        value = source.getValue(property);
      }
    }
    return value;
  }
}
