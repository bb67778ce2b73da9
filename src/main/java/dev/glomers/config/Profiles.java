package dev.glomers.config;

import static io.smallrye.config.ProfileConfigSourceInterceptor.activeName;

import dev.glomers.part.PartConfig;
import io.quarkus.runtime.LaunchMode;
import io.quarkus.runtime.configuration.ConfigurationException;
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
public final class Profiles {
  /** The profiles that Quarkus activates by itself, one for each launch mode. */
  public static final List<String> OF_LAUNCH_MODES = List.of("prod", "dev", "test");

  private static final String PARENT = "quarkus.config.profile.parent";
  private static final String WORKLOAD = PartConfig.PREFIX + ".workload";

  private final ConfigFiles files;

  public Profiles(ConfigFiles files) {
    this.files = files;
  }

  /** Returns the profiles that {@code quarkus.profile} lists, in ascending order of priority. */
  public List<String> requested() {
    return lookUpList(LaunchMode.current().getProfileKey());
  }

  /**
   * Returns all profiles that are active if the given ones are selected, in ascending order of
   * priority. The result adds their parents, and begins with the profile of the launch mode, such
   * as {@code prod}, unless the selection names such a profile itself.
   */
  public List<String> activatedBy(List<String> selected) {
    Set<String> active = new LinkedHashSet<>();
    addWithParents(lookUpList(PARENT), List.of(), active);
    String ofLaunchMode = LaunchMode.current().getDefaultProfile();
    if (Collections.disjoint(selected, OF_LAUNCH_MODES) && !isPartByItself(ofLaunchMode)) {
      addWithParents(List.of(ofLaunchMode), List.of(), active);
    }
    addWithParents(selected, List.of(), active);
    return List.copyOf(active);
  }

  private void addWithParents(List<String> profiles, List<String> descendants, Set<String> result) {
    for (String profile : profiles) {
      if (descendants.contains(profile)) {
        throw new ConfigurationException(
            PARENT + ": the profile " + profile + " is its own ancestor");
      }
      List<String> lineage = new ArrayList<>(descendants);
      lineage.add(profile);
      addWithParents(lookUpList("%" + profile + "." + PARENT), lineage, result);
      result.add(profile);
    }
  }

  /** Returns whether a challenge is selected even if no profile is active. */
  public boolean hasChallengeWithoutProfile() {
    String challenge = lookUp(ConfigFile.CHALLENGE);
    return challenge != null && !challenge.isEmpty() && !challenge.equals(ConfigFile.NO_CHALLENGE);
  }

  /**
   * Returns whether a profile is a part, which selects a challenge or a workload. It may inherit
   * that selection from a parent profile or, if it has a file of its own, from a shared file. Any
   * other profile only adjusts the settings of a part.
   */
  public boolean isPart(String profile) {
    Set<String> withParents = new LinkedHashSet<>();
    addWithParents(List.of(profile), List.of(), withParents);
    if (withParents.stream().anyMatch(this::isPartByItself)) {
      return true;
    }
    return !OF_LAUNCH_MODES.contains(profile)
        && !files.readProfiles(List.of(profile)).isEmpty()
        && (sets(files.sharedSources(), ConfigFile.CHALLENGE)
            || sets(files.sharedSources(), WORKLOAD));
  }

  /** Returns whether a profile's own file or keys make it a part. */
  public boolean isPartByItself(String profile) {
    List<ConfigSource> ownFiles = files.readProfiles(List.of(profile));
    if (OF_LAUNCH_MODES.contains(profile)) {
      // Earlier releases allowed a part to have one of these names. Such a part has a test.
      return sets(ownFiles, WORKLOAD);
    }
    return sets(ownFiles, ConfigFile.CHALLENGE)
        || sets(ownFiles, WORKLOAD)
        || hasKey(profile, ConfigFile.CHALLENGE)
        || hasKey(profile, WORKLOAD);
  }

  private static boolean sets(List<ConfigSource> sources, String property) {
    for (ConfigSource source : sources) {
      if (source.getValue(property) != null) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether a shared file sets a property under a prefix such as {@code %a,profile.}. */
  private boolean hasKey(String profile, String property) {
    return files.sharedSources().stream()
        .flatMap(source -> source.getPropertyNames().stream())
        .anyMatch(key -> key.startsWith("%") && activeName(key, List.of(profile)).equals(property));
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
