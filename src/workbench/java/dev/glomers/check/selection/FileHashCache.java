package dev.glomers.check.selection;

import dev.glomers.output.terminal.Progress;
import dev.glomers.support.files.FileSnapshot;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the hashes of files between checks, as Git's index does. A file is read again only if its
 * stamp has changed, which consists of its inode, its size and its times. This class is
 * thread-safe.
 */
final class FileHashCache {
  /** On the coarsest file systems, two writes within this time may leave the same stamp. */
  private static final Duration TIME_RESOLUTION = Duration.ofSeconds(2);

  private final ProgressStore store;
  private final HashKey key;
  private final Clock clock;

  /** The stamp of each file followed by its hash, by the file's path. Null until the first use. */
  private @Nullable Map<String, String> entries;

  FileHashCache(ProgressStore store, HashKey key, Clock clock) {
    this.store = store;
    this.key = key;
    this.clock = clock;
  }

  /** Returns the hash of each file of a snapshot, and stores the hashes that are new. */
  synchronized Map<Path, String> hashAll(FileSnapshot snapshot) {
    if (snapshot.stamps().isEmpty()) {
      return Map.of();
    }
    if (entries == null) {
      entries = store.findFileHashes();
    }
    Map<Path, String> hashes = new HashMap<>();
    Map<String, String> newEntries = new HashMap<>();
    try (Progress progress = Progress.start("looking for changes")) {
      progress.show("reading the project's files");
      for (Path file : snapshot.files()) {
        Optional<String> stamp = findReliableStamp(snapshot, file);
        String entry = entries.getOrDefault(file.toString(), "");
        if (stamp.isPresent() && entry.startsWith(stamp.get())) {
          hashes.put(file, entry.substring(stamp.get().length()));
        } else {
          String hash = key.hash(snapshot.hashOf(file));
          hashes.put(file, hash);
          stamp.ifPresent(known -> newEntries.put(file.toString(), known + hash));
        }
      }
    }
    if (!newEntries.isEmpty()) {
      entries.keySet().removeIf(path -> !new File(path).exists());
      entries.putAll(newEntries);
      store.putFileHashes(entries);
    }
    return Collections.unmodifiableMap(hashes);
  }

  /** Returns the stamp of a file, unless the file is so new that a write might keep that stamp. */
  private Optional<String> findReliableStamp(FileSnapshot snapshot, Path file) {
    Map<String, Object> attributes = Objects.requireNonNull(snapshot.stamps().get(file));
    long changed = millisOf(attributes, "ctime");
    long modified = millisOf(attributes, "lastModifiedTime");
    if (Instant.ofEpochMilli(changed).plus(TIME_RESOLUTION).isAfter(clock.instant())) {
      return Optional.empty();
    }
    try {
      Object inode = Files.getAttribute(file, "unix:ino");
      return Optional.of(
          inode + " " + attributes.get("size") + " " + changed + " " + modified + " ");
    } catch (IOException deleted) {
      return Optional.empty();
    }
  }

  private static long millisOf(Map<String, Object> attributes, String name) {
    return ((FileTime) Objects.requireNonNull(attributes.get(name))).toMillis();
  }
}
