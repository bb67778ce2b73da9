package dev.glomers.config.source;

import static io.smallrye.config.ProfileConfigSourceInterceptor.activeName;

import dev.glomers.support.text.Secrets;
import io.quarkus.runtime.LaunchMode;
import io.quarkus.runtime.configuration.ConfigurationException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;

/**
 * Answers questions about Quarkus's configuration profiles from the files alone. The answers are
 * needed before a configuration can be built, because they decide which files it has. All lists of
 * profiles are in ascending order of priority.
 */
public final class Profiles {
  private static final String PARENT = "quarkus.config.profile.parent";

  private final ConfigFiles files;

  public Profiles(ConfigFiles files) {
    this.files = files;
  }

  /** Returns the profiles that have a file of their own, or a {@code %profile.} key. */
  public Set<String> names() {
    Set<String> names = new TreeSet<>(files.profilesWithFile());
    for (ConfigSource source : files.sharedSources()) {
      for (String key : source.getPropertyNames()) {
        if (key.startsWith("%") && key.contains(".")) {
          names.addAll(List.of(key.substring(1, key.indexOf('.')).split(",")));
        }
      }
    }
    return names;
  }

  /** Returns the profiles that {@code quarkus.profile} lists, or in a test its test equivalent. */
  public List<String> requested() {
    return lookUpList(LaunchMode.current().getProfileKey());
  }

  /** Returns the profiles that are the parents of every profile, and so are always active. */
  public List<String> commonParents() {
    return lookUpList(PARENT);
  }

  /** Returns the given profiles, each preceded by its ancestors. */
  public List<String> withAncestors(List<String> profiles) {
    Set<String> result = new LinkedHashSet<>();
    addWithAncestors(profiles, List.of(), result);
    return List.copyOf(result);
  }

  private void addWithAncestors(
      List<String> profiles, List<String> descendants, Set<String> result) {
    for (String profile : profiles) {
      if (descendants.contains(profile)) {
        throw new ConfigurationException(
            PARENT + ": the profile " + profile + " is its own ancestor");
      }
      List<String> lineage = new ArrayList<>(descendants);
      lineage.add(profile);
      addWithAncestors(lookUpList("%" + profile + "." + PARENT), lineage, result);
      result.add(profile);
    }
  }

  /** Returns whether a shared file sets a property under a prefix such as {@code %a,profile.}. */
  public boolean hasKey(String profile, String property) {
    return files.sharedSources().stream()
        .flatMap(source -> source.getPropertyNames().stream())
        .anyMatch(key -> key.startsWith("%") && activeName(key, List.of(profile)).equals(property));
  }

  /**
   * Returns the value that a property has while no profile is active: from the system properties,
   * the environment or a shared file. Returns null if the property is not set.
   */
  public @Nullable String sharedValue(String property) {
    String value = System.getProperty(property, System.getenv(Secrets.toVariableName(property)));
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

  private List<String> lookUpList(String property) {
    String list = sharedValue(property);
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
}
