package dev.glomers.session.check;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.glomers.part.Part;
import dev.glomers.support.text.Notice;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The latest result of each part, with hashes of the program that it belongs to. The file is only a
 * cache: if it is missing or unreadable, the parts are tested again.
 */
final class ResultCache {
  private static final String DIRECTORY = ".glomers-cache";

  private static final JsonMapper MAPPER =
      JsonMapper.builder().enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES).build();

  /**
   * A result is still true while either hash is unchanged.
   *
   * @param sourcesHash covers the files that the program may be built from, and needs no build
   * @param buildHash covers the compiler's output, and so ignores files that the build does not
   *     read
   */
  @RegisterForReflection
  record Entry(String sourcesHash, String buildHash, PartResult result) {}

  /** The file, or null if results are kept only while this object lives. */
  private final @Nullable Path file;

  private final Map<String, Entry> entriesByPart = new TreeMap<>();

  private ResultCache(@Nullable Path file) {
    this.file = file;
  }

  static ResultCache inMemory() {
    return new ResultCache(null);
  }

  static ResultCache ofProject(Path root) {
    Path file = root.resolve(DIRECTORY).resolve("results.json");
    ResultCache cache = new ResultCache(file);
    try {
      for (Map.Entry<String, JsonNode> part : MAPPER.readTree(file.toFile()).properties()) {
        cache.entriesByPart.put(part.getKey(), MAPPER.treeToValue(part.getValue(), Entry.class));
      }
    } catch (IOException missingOrDamaged) {
      cache.entriesByPart.clear();
    }
    return cache;
  }

  Optional<Entry> find(Part part) {
    return Optional.ofNullable(entriesByPart.get(part.name()));
  }

  void put(Part part, Entry entry) {
    entriesByPart.put(part.name(), entry);
    if (file == null) {
      return;
    }
    try {
      Path directory = createDirectory(file);
      Path draft = directory.resolve(ProcessHandle.current().pid() + ".tmp");
      MAPPER.writeValue(draft.toFile(), entriesByPart);
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      Notice.printOnce(
          "the next check will test all parts again, because %s cannot be written".formatted(file));
    }
  }

  /** Returns the file for a part's saved failure, or null if a temporary file has to do. */
  @Nullable Path failureFile(Part part) {
    try {
      return file == null
          ? null
          : Path.of("").toAbsolutePath().relativize(createDirectory(file).resolve(part + ".json"));
    } catch (IOException notWritable) {
      return null;
    }
  }

  private static Path createDirectory(Path file) throws IOException {
    Path directory = Files.createDirectories(file.resolveSibling(""));
    Files.writeString(directory.resolve(".gitignore"), "*\n");
    return directory;
  }
}
