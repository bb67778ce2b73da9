package dev.glomers.spec;

import static dev.glomers.spec.FormerDefaults.CURRENT_FORMAT;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.glomers.config.CommandLineProperties;
import dev.glomers.explanation.Shrinker;
import dev.glomers.history.Anomaly;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.part.Solution;
import dev.glomers.support.error.UserError;
import dev.glomers.support.installation.BuildVersion;
import dev.glomers.support.text.TextFiles;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The JSON file that describes a failed run, so that {@code --replay} can reproduce the run. The
 * field names are a published format.
 *
 * @param options the options of {@code glomers simulate} that define the test, with their values.
 *     An option without a value maps to an empty string.
 * @param properties the configuration properties that were overridden from outside, for example by
 *     environment variables
 * @param anomaly the description of the anomaly that the run was shrunk for, which begins with the
 *     anomaly's kind
 * @param version the version of the program that saved the failure
 * @param format the version of the file format
 * @param module the WebAssembly module that the nodes ran, or null if they ran a Java solution
 * @param bean the name of the user's challenge that the nodes ran, if any
 */
@RegisterForReflection
public record SavedFailure(
    String part,
    long seed,
    Map<String, String> options,
    Map<String, String> properties,
    String anomaly,
    String version,
    int format,
    @JsonInclude(JsonInclude.Include.NON_NULL) @JsonSetter(nulls = Nulls.SET)
        @Nullable SavedModule module,
    @JsonInclude(JsonInclude.Include.NON_NULL) @JsonSetter(nulls = Nulls.SET)
        @Nullable String bean) {
  /**
   * Describes the shrunk run of a test.
   *
   * @param module the module that the nodes ran, if any
   */
  public static SavedFailure of(
      TestCase testCase, Shrinker.Failure failure, Optional<SavedModule> module) {
    // The other properties include the effects of a profile, and an address cannot select one.
    Map<String, String> properties = new TreeMap<>(testCase.spec().properties());
    properties.keySet().removeIf(name -> name.startsWith("quarkus."));
    String challenge = testCase.part().challenge();
    return new SavedFailure(
        testCase.part().name(),
        failure.run().seed(),
        failure.test().options(),
        properties,
        failure.anomaly().toString(),
        BuildVersion.text(),
        CURRENT_FORMAT,
        module.orElse(null),
        module.isPresent() || WhoseNodes.isOurs(challenge) ? null : challenge);
  }

  /** Reads a saved failure. Any text after the JSON object, such as a user's notes, is ignored. */
  public static SavedFailure read(Path file) {
    try (Reader text = TextFiles.open(file)) {
      JsonNode json = StoredJson.MAPPER.readTree(text);
      SavedFailure saved =
          StoredJson.toRecord(
              json, SavedFailure.class, CURRENT_FORMAT, List.of("part", "seed", "options"));
      return saved.withModule(module -> module.readFrom(directoryOf(file)));
    } catch (UserError e) {
      throw new UserError("--replay: " + file + ": " + e.getMessage());
    } catch (JsonProcessingException e) {
      throw new UserError("--replay: " + file + ": " + StoredJson.describe(e));
    } catch (IOException e) {
      throw new UserError("--replay: cannot read " + e.getMessage());
    }
  }

  /** Returns this failure as it is to be saved in a file. */
  public SavedFailure locatedIn(Path file) {
    return withModule(saved -> saved.savedIn(directoryOf(file)));
  }

  private static Path directoryOf(Path file) {
    return file.toAbsolutePath().resolveSibling("").normalize();
  }

  private SavedFailure withModule(UnaryOperator<SavedModule> change) {
    SavedModule changed = module == null ? null : change.apply(module);
    return new SavedFailure(
        part, seed, options, properties, anomaly, version, format, changed, bean);
  }

  /** Returns whether the running version of Glomers saved this failure. */
  @JsonIgnore
  public boolean isFromThisVersion() {
    return version.equals(BuildVersion.text());
  }

  /**
   * Returns a warning if another version saved this failure and the replay did not reproduce it.
   * Another version may have corrected a checker, or may produce a different run from the same
   * seed.
   *
   * @param found the anomalies that the replay found
   */
  public Optional<String> versionWarning(List<Anomaly> found) {
    if (isFromThisVersion() || recursIn(found)) {
      return Optional.empty();
    }
    return Optional.of(
        ("the saved anomaly is gone from this run. It comes from version %s, and"
                + " version %s may have fixed its cause, may allow what the nodes did, or"
                + " may produce a different run from the seed. The saved anomaly was: %s")
            .formatted(version.isEmpty() ? "unknown" : version, BuildVersion.text(), anomaly));
  }

  /**
   * Returns whether some anomaly has the saved kind, which is the first word of the saved text. The
   * rest of that text is for people, and other versions may word it differently.
   */
  public boolean recursIn(List<Anomaly> found) {
    String savedKind = anomaly.split("[ :]", 2)[0];
    return found.stream().anyMatch(each -> each.kind().equals(savedKind));
  }

  /**
   * Returns the test that reproduces this failure.
   *
   * @param replacement the user's program to test instead of the saved nodes, or null. It gets the
   *     saved module's arguments unless it has arguments of its own.
   * @throws UserError if an option is unknown, or if the saved module or bean is missing
   */
  public TestSpec toSpec(@Nullable UserProgram replacement) {
    List<String> arguments = new ArrayList<>(List.of(part));
    options.forEach(
        (name, value) -> arguments.addAll(value.isEmpty() ? List.of(name) : List.of(name, value)));
    TestSpec spec =
        ReplayCommand.parseArguments(arguments)
            .program(programToReplay(replacement))
            .properties(properties)
            .seed(seed)
            .build();
    // An unknown part is reported when the test runs.
    List<Part> parts = Parts.find().matching(part);
    if (parts.isEmpty()) {
      return spec;
    }
    if (bean != null
        && replacement == null
        && !CommandLineProperties.get().containsKey(Solution.PROPERTY)) {
      WhoseNodes.requireOwnChallenge(parts.get(0).with(properties), bean);
    }
    return FormerDefaults.restore(spec, format, parts.get(0), spec.program() == null);
  }

  private @Nullable UserProgram programToReplay(@Nullable UserProgram replacement) {
    if (module == null || (replacement != null && !replacement.arguments().isEmpty())) {
      return replacement;
    }
    return replacement == null ? module.toProgram() : replacement.withArguments(module.arguments());
  }

  /** Returns the content of the file, as indented JSON. */
  public String toJson() {
    return StoredJson.MAPPER.valueToTree(this).toPrettyString();
  }
}
