package dev.glomers.support.files;

import java.io.File;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Deletes whole directories. */
public final class Directories {
  private Directories() {}

  /**
   * Deletes a directory with its content, if it exists. Links are deleted, and not followed.
   * Read-only directories are deleted too, and another thread may delete the same files meanwhile.
   */
  public static void deleteTree(Path path) throws IOException {
    if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
      File directory = path.toFile();
      directory.setReadable(true);
      directory.setWritable(true);
      directory.setExecutable(true);
      try (DirectoryStream<Path> entries = Files.newDirectoryStream(path)) {
        for (Path entry : entries) {
          deleteTree(entry);
        }
      } catch (NoSuchFileException alreadyDeleted) {
        return;
      } catch (DirectoryIteratorException e) {
        throw new IOException(e);
      }
    }
    Files.deleteIfExists(path);
  }
}
