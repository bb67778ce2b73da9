package dev.glomers.support.files;

import dev.glomers.support.concurrent.Tasks;
import dev.glomers.support.text.Sha256;
import dev.glomers.support.text.TextFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Some files at one point in time. Two snapshots are equal if no file has been written in between.
 *
 * @param stamps the attributes of each file that change with every write, by its absolute path
 */
public record FileSnapshot(SortedMap<Path, Map<String, Object>> stamps) {
  public static final FileSnapshot EMPTY = new FileSnapshot(Collections.emptySortedMap());

  /** The time of the last change is there because a tool may restore the time of modification. */
  private static final String STAMP = "unix:size,lastModifiedTime,ctime,mode";

  /** The stamp of a larger file stands in for its content. */
  private static final int MAX_HASHED_BYTES = 1 << 27;

  private static final int MAX_TEXT_BYTES = 1 << 20;

  /** Lists the files at or below some paths, without the files and trees that a filter skips. */
  public static FileSnapshot of(List<Path> tops, Predicate<Path> isSkipped) throws IOException {
    SortedMap<Path, Map<String, Object>> stamps = new TreeMap<>();
    for (Path top : tops) {
      Files.walkFileTree(
          top,
          EnumSet.of(FileVisitOption.FOLLOW_LINKS),
          Integer.MAX_VALUE,
          new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path path, BasicFileAttributes attributes) {
              Tasks.throwIfCanceled();
              return path.equals(top) || !isSkipped.test(path)
                  ? FileVisitResult.CONTINUE
                  : FileVisitResult.SKIP_SUBTREE;
            }

            @Override
            public FileVisitResult visitFile(Path path, BasicFileAttributes attributes) {
              try {
                if (attributes.isRegularFile() && (path.equals(top) || !isSkipped.test(path))) {
                  stamps.put(path, Files.readAttributes(path, STAMP));
                }
              } catch (IOException replacedByEditor) {
                // The next snapshot has the new file.
              }
              return FileVisitResult.CONTINUE;
            }

            // An editor may replace a file during the scan, and a link may lead nowhere.
            @Override
            public FileVisitResult visitFileFailed(Path path, IOException unused) {
              return FileVisitResult.CONTINUE;
            }
          });
    }
    return new FileSnapshot(stamps);
  }

  /** Returns the absolute paths of the files, in alphabetical order. */
  public List<Path> files() {
    return List.copyOf(stamps.keySet());
  }

  /** Returns the files that have been added, removed or written since an earlier snapshot. */
  public List<Path> touchedSince(FileSnapshot earlier) {
    return Stream.concat(stamps.keySet().stream(), earlier.stamps.keySet().stream())
        .distinct()
        .filter(file -> !Objects.equals(stamps.get(file), earlier.stamps.get(file)))
        .toList();
  }

  /** Reads the files, and returns one hash of them all. */
  public String hash() {
    return Sha256.of(files().stream().map(this::hashOf).collect(Collectors.joining()));
  }

  /** Returns a hash of the path, the present content and the permissions of one of the files. */
  public String hashOf(Path file) {
    Map<String, Object> stamp = new TreeMap<>(Objects.requireNonNull(stamps.get(file)));
    Tasks.throwIfCanceled();
    if (stamp.get("size") instanceof Long size && size > MAX_HASHED_BYTES) {
      return Sha256.of(file + " " + stamp);
    }
    return Sha256.of(file + Sha256.of(readBytes(file, MAX_HASHED_BYTES)) + stamp.get("mode"));
  }

  /** Returns the first megabyte of a file, or an empty text if the file cannot be read. */
  public static String readStart(Path file) {
    try {
      return TextFiles.decode(readBytes(file, MAX_TEXT_BYTES));
    } catch (IOException malformedXmlDeclaration) {
      return "";
    }
  }

  /** Returns the first bytes of a file, or no bytes if the file cannot be read. */
  public static byte[] readBytes(Path file, int maxBytes) {
    try (InputStream in = Files.newInputStream(file)) {
      return in.readNBytes(maxBytes);
    } catch (IOException unreadable) {
      return new byte[0];
    }
  }
}
