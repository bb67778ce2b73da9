package dev.glomers.config.source;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Translates between profiles and the names of their files. */
public final class FileNames {
  /** The name of the properties file whose settings apply to all profiles. */
  public static final String SHARED = "application.properties";

  /** The name of a file whose keys are the names of environment variables. */
  static final String ENV = ".env";

  static final String SUFFIX = ".properties";

  private static final String PROFILE_PREFIX = "application-";

  private FileNames() {}

  /** Returns the name of a profile's own file, such as {@code application-1-echo.properties}. */
  public static String of(String profile) {
    return PROFILE_PREFIX + profile + SUFFIX;
  }

  /** Returns the profiles for which a directory has a file. The directory need not exist. */
  public static List<String> profilesIn(Path directory) {
    return profilesOf(list(directory));
  }

  /** Returns a directory's shared file, whether or not it exists, and its profiles' files. */
  public static List<Path> filesIn(Path directory) {
    Stream<String> profileFiles = profilesIn(directory).stream().map(FileNames::of);
    return Stream.concat(Stream.of(SHARED), profileFiles).map(directory::resolve).toList();
  }

  /** Returns the profiles whose files are among these names. */
  static List<String> profilesOf(List<String> fileNames) {
    return fileNames.stream()
        .filter(name -> name.startsWith(PROFILE_PREFIX) && name.endsWith(SUFFIX))
        .map(name -> name.substring(PROFILE_PREFIX.length(), name.length() - SUFFIX.length()))
        .toList();
  }

  /** Returns the sorted names of a directory's files, or none if it cannot be read. */
  static List<String> list(Path directory) {
    if (!Files.isDirectory(directory) || !Files.isReadable(directory)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(file -> file.getFileName().toString()).sorted().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
