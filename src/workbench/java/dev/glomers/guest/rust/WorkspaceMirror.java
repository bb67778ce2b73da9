package dev.glomers.guest.rust;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/**
 * A view of a workspace in which Cargo may update the lock file. The view consists of links to the
 * workspace's files, beside a lock file of its own. The directories above the workspace are
 * mirrored too, so that a path such as {@code ../library} still leads to its crate.
 */
final class WorkspaceMirror {
  private static final String LOCK_FILE = "Cargo.lock";

  /** The project's own lock file, as it was when the mirror's was copied from it. */
  private static final String ORIGINAL_LOCK_FILE = "original.lock";

  private WorkspaceMirror() {}

  /** Creates or updates the mirror in a directory, and returns the root of its workspace. */
  static Path update(Path workspace, Path directory) throws IOException {
    Path original = workspace.getRoot();
    Path mirror = directory.resolve("root");
    for (Path name : workspace) {
      linkEntries(original, mirror, name.toString());
      original = original.resolve(name);
      mirror = mirror.resolve(name);
    }
    linkEntries(workspace, mirror, LOCK_FILE);
    copyLockFileIfChanged(
        workspace.resolve(LOCK_FILE), mirror, directory.resolve(ORIGINAL_LOCK_FILE));
    return mirror;
  }

  private static void linkEntries(Path original, Path mirror, String exception) throws IOException {
    Files.createDirectories(mirror);
    // A directory above the workspace may not be readable.
    String[] names = original.toFile().list();
    for (String name : names == null ? new String[0] : names) {
      Path link = mirror.resolve(name);
      if (!name.equals(exception) && !Files.exists(link, LinkOption.NOFOLLOW_LINKS)) {
        Files.createSymbolicLink(link, original.resolve(name));
      }
    }
  }

  /** Keeping Cargo's update spares each later build the resolution of the dependencies. */
  private static void copyLockFileIfChanged(Path lockFile, Path mirror, Path earlierCopy)
      throws IOException {
    if (Files.exists(lockFile)
        && (!Files.exists(earlierCopy) || Files.mismatch(lockFile, earlierCopy) >= 0)) {
      byte[] content = Files.readAllBytes(lockFile);
      Files.write(mirror.resolve(LOCK_FILE), content);
      Files.write(earlierCopy, content);
    }
  }
}
