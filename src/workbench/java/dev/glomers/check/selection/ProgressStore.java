package dev.glomers.check.selection;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.glomers.check.ladder.PartResult;
import dev.glomers.check.ladder.PartResult.Passed;
import dev.glomers.part.Figures;
import dev.glomers.part.Figures.Figure;
import dev.glomers.part.Part;
import dev.glomers.session.project.CacheDirectory;
import dev.glomers.session.project.ProgramSettings;
import dev.glomers.support.files.FileSnapshot;
import dev.glomers.support.text.Notice;
import dev.glomers.support.text.TextFiles;
import dev.glomers.sweep.Verdict;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Remembers which parts of a project have passed. Each part has its own file, so that two checks at
 * the same time keep each other's results. A part whose file is missing or damaged is tested again.
 */
final class ProgressStore {
  /** The one file in which release 1b6999d kept all parts. It gets no new results. */
  private static final String LEGACY_FILE = "results.json";

  /** The hashes of older releases cannot be compared with ours, so their passes are outdated. */
  private static final String LEGACY_HASH = "legacy";

  private static final String FILE_HASHES = "keyed-file-hashes";

  private static final JsonMapper MAPPER =
      JsonMapper.builder().enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES).build();

  /**
   * The last test of a part. Of a test that did not pass, only the verdict is kept.
   *
   * @param program the settings that selected the program; empty if the file does not say
   * @param hash identifies the tested version of the program; empty if that is unknown
   */
  @RegisterForReflection(targets = {Entry.class, Figure.class, Verdict.class})
  record Entry(
      String program,
      String hash,
      Verdict verdict,
      boolean isSimulated,
      Map<Figure, Double> figures,
      boolean isWeak,
      List<String> caveats) {

    static Entry of(ProgramSettings settings, String hash, PartResult result) {
      String program = settings.describeValues();
      return result instanceof Passed pass
          ? new Entry(
              program,
              hash,
              pass.verdict(),
              pass.isSimulated(),
              pass.figures().values(),
              pass.isWeak(),
              pass.caveats())
          : new Entry(program, "", result.verdict(), false, Map.of(), false, List.of());
    }

    /** Returns whether the tested program had these settings. Older releases kept only some. */
    boolean isOf(ProgramSettings settings) {
      String today = settings.describeValues();
      return hash.equals(LEGACY_HASH)
          ? itemsOf(today).containsAll(itemsOf(program))
          : program.equals(today);
    }

    private static List<String> itemsOf(String settings) {
      return Stream.of(settings.split("[{}]|, ", -1)).filter(item -> !item.isEmpty()).toList();
    }

    Optional<Passed> pass() {
      return verdict.allowsProgress()
          ? Optional.of(
              new Passed(
                  verdict,
                  isSimulated,
                  /* basis= */ "",
                  new Figures(figures),
                  isWeak,
                  caveats,
                  Optional.empty()))
          : Optional.empty();
    }
  }

  private final CacheDirectory directory;

  ProgressStore(CacheDirectory directory) {
    this.directory = directory;
  }

  /**
   * Removes the hashes that releases up to 188f64c have computed without a {@link HashKey}. Their
   * passes remain as the learner's progress, but are outdated.
   */
  void removePlainHashes() {
    try (Stream<Path> files = Files.list(directory.path())) {
      for (Path file : files.toList()) {
        String name = String.valueOf(file.getFileName());
        if (name.equals("file-hashes") || name.endsWith(".inputs")) {
          Files.deleteIfExists(file);
        } else if (name.equals(LEGACY_FILE) || name.endsWith(".result.json")) {
          String text = FileSnapshot.readStart(file);
          String cleaned = text.replaceAll("\"\\p{XDigit}{64}\"", "\"outdated\"");
          if (!cleaned.equals(text)) {
            TextFiles.replace(file, cleaned);
          }
        }
      }
    } catch (IOException missingOrReadOnly) {
      // The next write reports a cache that cannot be written.
    }
  }

  Optional<Entry> find(Part part) {
    try {
      JsonNode entry =
          Files.exists(directory.resolve(fileOf(part)))
              ? MAPPER.readTree(directory.resolve(fileOf(part)).toFile())
              : readLegacyEntry(part);
      if (entry instanceof ObjectNode fields && !fields.has("hash")) {
        fields.put("hash", LEGACY_HASH).put("program", fields.path("program").asText());
        fields.remove(List.of("sourcesHash", "buildHash"));
      }
      return Optional.ofNullable(MAPPER.treeToValue(entry, Entry.class));
    } catch (IOException missingOrDamaged) {
      return Optional.empty();
    }
  }

  private JsonNode readLegacyEntry(Part part) throws IOException {
    JsonNode all = MAPPER.readTree(directory.resolve(LEGACY_FILE).toFile());
    JsonNode result = all.path(part.name()).path("result");
    String verdict = result.path("verdict").asText();
    ObjectNode entry = MAPPER.createObjectNode();
    entry.put("verdict", verdict.replace("WEAK", "PASSED")).put("isWeak", verdict.equals("WEAK"));
    entry.put("isSimulated", result.path("isSimulated").asBoolean());
    entry.set("figures", result.get("figures"));
    entry.putArray("caveats");
    return entry;
  }

  void put(Part part, Entry entry) {
    write(fileOf(part), entry);
  }

  /** Returns the {@linkplain InputHashes#abbreviated inputs} of a part's last pass, if any. */
  Map<String, String> findInputs(Part part) {
    return readMap(inputsFileOf(part));
  }

  void putInputs(Part part, Map<String, String> inputs) {
    write(inputsFileOf(part), inputs);
  }

  /** Returns the entries of the {@link FileHashCache}, in a map that the caller may change. */
  Map<String, String> findFileHashes() {
    return readMap(FILE_HASHES);
  }

  void putFileHashes(Map<String, String> entries) {
    write(FILE_HASHES, entries);
  }

  private Map<String, String> readMap(String file) {
    Map<String, String> map = new HashMap<>();
    try {
      JsonNode object = MAPPER.readTree(directory.resolve(file).toFile());
      object.properties().forEach(field -> map.put(field.getKey(), field.getValue().asText()));
    } catch (IOException missingOrDamaged) {
      // No verdict depends on these files.
    }
    return map;
  }

  private void write(String file, Object content) {
    try {
      TextFiles.replace(directory.create().resolve(file), MAPPER.writeValueAsString(content));
    } catch (IOException e) {
      Notice.printOnce(
          "the next check will test all parts again, because %s cannot be written"
              .formatted(directory.path()));
    }
  }

  private static String fileOf(Part part) {
    return part.name() + ".result.json";
  }

  private static String inputsFileOf(Part part) {
    return part.name() + ".keyed-inputs";
  }
}
