package dev.glomers.cli.sweep;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.glomers.part.BuildVersion;
import dev.glomers.part.Part;
import dev.glomers.part.TextFiles;
import dev.glomers.simulation.network.LatencyDistribution;
import dev.glomers.simulation.search.Shrinker;
import dev.glomers.simulation.workload.Anomaly;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A failed run as a file, from which it can be run again.
 *
 * @param options the options of {@code glomers simulate}, with their values
 * @param properties the properties that the environment set, by name
 * @param version that of the program that found it
 */
@RegisterForReflection
public record SavedFailure(
    String part,
    long seed,
    Map<String, String> options,
    Map<String, String> properties,
    String anomaly,
    String version,
    int format) {
  private static final int FORMAT = 2;

  /** Brings an earlier format up to date. */
  public SavedFailure {
    if (format < FORMAT) {
      options = new LinkedHashMap<>(options);
      options.computeIfPresent("--latency-dist", (name, kind) -> LatencyDistribution.former(kind));
      format = FORMAT;
    }
  }

  public static SavedFailure of(Part part, Shrinker.Failure failure) {
    return new SavedFailure(
        part.name(),
        failure.run().seed(),
        failure.test().options(),
        part.overridden(),
        failure.run().anomalies().get(0).toString(),
        BuildVersion.text(),
        FORMAT);
  }

  /** Reads a file, to which people may have added their remarks. */
  public static SavedFailure read(Path file) {
    try (Reader text = TextFiles.open(file)) {
      JsonNode json = StoredJson.MAPPER.readTree(text);
      return StoredJson.bind(json, SavedFailure.class, FORMAT, List.of("part", "seed", "options"));
    } catch (UserError e) {
      throw new UserError("--replay: " + file + ": " + e.getMessage());
    } catch (JsonProcessingException e) {
      throw new UserError("--replay: " + file + ": " + StoredJson.why(e));
    } catch (IOException e) {
      throw new UserError("--replay: cannot read " + e.getMessage());
    }
  }

  /** A warning, if another version saved this failure and a replay has not found it again. */
  public Optional<String> doubt(List<Anomaly> found) {
    if (version.equals(BuildVersion.text()) || found.stream().anyMatch(this::isSaved)) {
      return Optional.empty();
    }
    return Optional.of(
        "version %s saved this failure; in version %s its seed may give another run. It was: %s"
            .formatted(version.isEmpty() ? "unknown" : version, BuildVersion.text(), anomaly));
  }

  /**
   * Returns whether an anomaly has the saved kind, which is the first word of the saved text. The
   * rest of that text is for people, and other versions may word it differently.
   */
  private boolean isSaved(Anomaly found) {
    return anomaly.split("[ :]", 2)[0].equals(found.kind());
  }

  /** What {@code glomers simulate} needs to run the failure again. */
  public List<String> arguments() {
    List<String> arguments = new ArrayList<>(List.of(part, "--seed", Long.toString(seed)));
    options.forEach(
        (name, value) -> arguments.addAll(value.isEmpty() ? List.of(name) : List.of(name, value)));
    return arguments;
  }

  @Override
  public String toString() {
    return StoredJson.MAPPER.valueToTree(this).toPrettyString();
  }
}
