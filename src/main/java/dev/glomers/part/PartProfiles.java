package dev.glomers.part;

import dev.glomers.config.source.ConfigFiles;
import dev.glomers.config.source.Profiles;
import io.quarkus.runtime.LaunchMode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;

/**
 * Decides which Quarkus profiles are parts, and which profiles are active beside a part. A profile
 * is a part if it selects a challenge or a workload. Any other profile only adjusts settings.
 */
final class PartProfiles {
  /** The profiles that Quarkus activates by itself, one for each launch mode. */
  private static final List<String> OF_LAUNCH_MODES = List.of("prod", "dev", "test");

  private final ConfigFiles files;
  private final Profiles profiles;

  PartProfiles(ConfigFiles files, Profiles profiles) {
    this.files = files;
    this.profiles = profiles;
  }

  /**
   * Returns whether a profile is a part. The profile may inherit its challenge or workload from a
   * parent profile or, if it has a file of its own, from a shared file.
   */
  boolean isPart(String profile) {
    if (profiles.withAncestors(List.of(profile)).stream().anyMatch(this::isPartByItself)) {
      return true;
    }
    return !OF_LAUNCH_MODES.contains(profile)
        && !files.readProfiles(List.of(profile)).isEmpty()
        && anySetsChallengeOrWorkload(files.sharedSources());
  }

  /** Returns whether a profile's own file or keys make it a part. */
  private boolean isPartByItself(String profile) {
    return !OF_LAUNCH_MODES.contains(profile)
        && (anySetsChallengeOrWorkload(files.readProfiles(List.of(profile)))
            || profiles.hasKey(profile, Solution.CHALLENGE_PROPERTY)
            || profiles.hasKey(profile, PartConfig.WORKLOAD));
  }

  private static boolean anySetsChallengeOrWorkload(List<ConfigSource> sources) {
    for (ConfigSource source : sources) {
      if (source.getValue(Solution.CHALLENGE_PROPERTY) != null
          || source.getValue(PartConfig.WORKLOAD) != null) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the profiles that are active for a part, in ascending order of priority: the launch
   * mode's, such as {@code prod}, then the part, then the other requested profiles.
   *
   * @param part the part, or null for a process that runs no part
   * @param requested the profiles that {@code quarkus.profile} lists
   */
  List<String> activeFor(@Nullable String part, List<String> requested) {
    List<String> selected = new ArrayList<>(requested);
    if (!selected.contains(part)) {
      // A part that is named on the command line replaces one that quarkus.profile names.
      selected.removeIf(this::isPartByItself);
      if (part != null) {
        boolean beginsWithLaunchMode =
            !selected.isEmpty() && OF_LAUNCH_MODES.contains(selected.get(0));
        selected.add(beginsWithLaunchMode ? 1 : 0, part);
      }
    }
    return activatedBy(selected);
  }

  /** Adds the profiles that a selection implies: all parents, and that of the launch mode. */
  List<String> activatedBy(List<String> selected) {
    List<String> active = new ArrayList<>(profiles.commonParents());
    if (Collections.disjoint(selected, OF_LAUNCH_MODES)) {
      active.add(LaunchMode.current().getDefaultProfile());
    }
    active.addAll(selected);
    return profiles.withAncestors(active);
  }
}
