package dev.glomers.part;

import dev.glomers.config.source.ConfigFiles;
import dev.glomers.support.installation.Installation;
import io.smallrye.config.common.MapBackedConfigSource;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;

/**
 * The catalog of all {@linkplain Part parts}. The catalog reads them from the same {@link
 * PartSources} as a node's process does.
 *
 * <pre>{@code
 * Part part = Parts.find().get("3d-broadcast");
 * OfficialTest test = part.tests().get(0);
 * }</pre>
 */
public final class Parts {
  private final PartSources partSources;

  /** Creates a catalog with the files in the given places. Most callers want {@link #find}. */
  public Parts(
      Installation installation,
      @Nullable Path userDirectory,
      Path workingDirectory,
      ClassLoader classPath) {
    this(new PartSources(installation, userDirectory, workingDirectory, classPath));
  }

  private Parts(PartSources partSources) {
    this.partSources = partSources;
  }

  /** Returns the catalog of the project's parts and of the user's parts, if any. */
  public static Parts find() {
    return new Parts(PartSources.find());
  }

  /** Returns the files that define and configure the parts. */
  public ConfigFiles files() {
    return partSources.files();
  }

  /** Returns the full names of all parts, in alphabetical order. */
  public List<String> names() {
    return partSources.names();
  }

  /**
   * Returns the full name of a part, given either that full name ({@code 3d-broadcast}) or the
   * part's number ({@code 3d}). Returns empty if there is no such part.
   */
  public Optional<String> resolveName(String nameOrNumber) {
    return partSources.resolveName(nameOrNumber);
  }

  /** Returns the message for a name that is no part. The message lists the parts. */
  public String describeUnknown(String name) {
    return partSources.describeUnknown(name);
  }

  /**
   * Returns all parts for the argument {@code all}, and otherwise the part with this full name or
   * number. The list is empty if there is no such part.
   */
  public List<Part> matching(String name) {
    return name.equals("all")
        ? names().stream().map(this::get).toList()
        : resolveName(name).map(this::get).stream().toList();
  }

  /** Returns all parts that have a workload, and so have a test. */
  public List<Part> withWorkload() {
    return matching("all").stream().filter(Part::hasWorkload).toList();
  }

  /**
   * Reads the part with this full name, such as {@code 3d-broadcast}, or this number.
   *
   * @throws IllegalArgumentException if there is no such part
   */
  public Part get(String name) {
    String fullName =
        resolveName(name).orElseThrow(() -> new IllegalArgumentException("unknown part: " + name));
    return new Part(fullName, partSources.sourcesOf(fullName));
  }

  /**
   * Returns an ad hoc part for testing a workload that the user named directly. The part has no
   * file of its own, so its test has Maelstrom's default options and names of nodes, and no
   * performance limits.
   */
  public Part ofWorkload(String workload) {
    List<ConfigSource> sources = partSources.sourcesOf(null);
    Map<String, String> properties =
        Map.of(PartConfig.WORKLOAD, workload, "glomers.part.nodes", "n1,n2,n3,n4,n5");
    sources.add(new MapBackedConfigSource("the option --workload", properties, 1) {});
    return new Part(workload, sources);
  }

  /** Throws if a profile, such as {@code 5c-kafak}, misspells the name of an official part. */
  public void rejectMisnamedProfiles() {
    partSources.rejectMisnamedProfiles();
  }
}
