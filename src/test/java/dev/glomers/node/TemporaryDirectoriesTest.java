package dev.glomers.node;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.runtime.StorageException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TemporaryDirectoriesTest {
  @TempDir Path root;

  private final long ownPid = ProcessHandle.current().pid();
  private TemporaryDirectories directories;
  private Path namespaceMarker;

  @BeforeEach
  void setUp(@TempDir Path otherRoot) throws IOException {
    directories = new TemporaryDirectories(root, () -> ownPid);
    try (var files = Files.list(new TemporaryDirectories(otherRoot, () -> ownPid).getOrCreate())) {
      namespaceMarker = files.findFirst().orElseThrow().getFileName();
    }
  }

  /** Creates an owner-only directory, like one that the nodes of an earlier run left behind. */
  private Path createPrivateDirectory(String name) throws IOException {
    Path directory =
        Files.createDirectory(
            root.resolve(name),
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    Files.createFile(directory.resolve(namespaceMarker));
    return directory;
  }

  @Test
  void sameParentProcessAlwaysGetsTheSameOwnerOnlyDirectory() throws Exception {
    Path path = directories.getOrCreate();
    assertThat(path.getFileName().toString()).startsWith("glomers-" + ownPid + "-");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
        .isEqualTo("rwx------");
    assertThat(directories.getOrCreate()).isEqualTo(path);
    try (var files = Files.list(root)) {
      assertThat(files).containsExactly(path);
    }
  }

  @Test
  void existingDirectoryThatOtherUsersCanReadIsRejected() throws Exception {
    Path path = directories.getOrCreate();
    Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxr-x---"));
    assertThatThrownBy(() -> directories.getOrCreate())
        .isInstanceOf(StorageException.class)
        .hasMessageContaining(path.toString());
  }

  @Test
  void symbolicLinkInPlaceOfTheDirectoryIsRejected() throws Exception {
    Path path = directories.getOrCreate();
    Files.delete(path.resolve(namespaceMarker));
    Files.delete(path);
    Files.createSymbolicLink(path, createPrivateDirectory("elsewhere"));
    assertThatThrownBy(() -> directories.getOrCreate()).isInstanceOf(StorageException.class);
  }

  @Test
  void missingParentProcessFailsWithAnErrorThatNamesTheDataDirProperty() {
    assertThatThrownBy(new TemporaryDirectories(root, () -> -1)::getOrCreate)
        .isInstanceOf(StorageException.class)
        .hasMessageStartingWith("glomers.data-dir: ");
  }

  @Test
  void variableReplacesOnlyJavasDefaultAndOnlyIfItNamesADirectory() {
    assertThat(TemporaryDirectories.chooseRoot("/tmp", root.toString())).isEqualTo(root);
    assertThat(TemporaryDirectories.chooseRoot("/tmp", "")).hasToString("/tmp");
    assertThat(TemporaryDirectories.chooseRoot("/tmp", root + "/missing")).hasToString("/tmp");
    assertThat(TemporaryDirectories.chooseRoot("/chosen", root.toString())).hasToString("/chosen");
  }

  @Test
  void lookingForTheDirectoryDoesNotCreateIt() throws Exception {
    assertThatThrownBy(directories::getExisting).isInstanceOf(StorageException.class);
    assertThat(root).isEmptyDirectory();
  }

  @Test
  void cleanupKeepsTheDirectoriesOfOtherPidNamespaces() throws Exception {
    Path ofContainer = createPrivateDirectory("glomers-999999999-17");
    Files.move(ofContainer.resolve(namespaceMarker), ofContainer.resolve("namespace1.lock"));
    Files.createFile(ofContainer.resolve("n1.journal"));
    directories.getOrCreate();
    assertThat(ofContainer.resolve("n1.journal")).exists();
  }

  @Test
  void cleanupKeepsTheJournalOfANodeThatHasOutlivedItsParent() throws Exception {
    NodeFiles files = NodeFiles.synced(createPrivateDirectory("glomers-999999999-17"), "n1");
    Files.createFile(files.journal());
    try (FileChannel lockFile = FileChannel.open(files.lockFile(), CREATE, WRITE)) {
      lockFile.lock();
      directories.getOrCreate();
    }
    assertThat(files.journal()).exists();
  }

  @Test
  void cleanupDeletesOnlyTheDirectoriesOfExitedProcesses() throws Exception {
    long livePid = ProcessHandle.current().parent().orElseThrow().pid();
    Path directory = new TemporaryDirectories(root, () -> livePid).getOrCreate();
    Files.createFile(directory.resolve("n1.journal"));
    // The first pid is beyond Linux's range. The second is in use, but with another start time.
    Path ofExitedProcess = createPrivateDirectory("glomers-999999999-17");
    Path ofReusedPid = createPrivateDirectory("glomers-" + ownPid + "-17");
    for (String name : new String[] {"n1.journal", "n1.journal.new", "n1.lock"}) {
      Files.createFile(ofExitedProcess.resolve(name));
      Files.createFile(ofReusedPid.resolve(name));
    }
    directories.getOrCreate();
    assertThat(ofExitedProcess).doesNotExist();
    assertThat(ofReusedPid).doesNotExist();
    assertThat(directory.resolve("n1.journal")).exists();
  }

  @Test
  void cleanupKeepsUnrelatedFilesSymbolicLinksAndNonPrivateDirectories() throws Exception {
    Path withUnrelatedFiles = createPrivateDirectory("glomers-999999999-1");
    Files.createFile(withUnrelatedFiles.resolve("n1.journal"));
    Files.createFile(withUnrelatedFiles.resolve("notes.txt"));
    Files.createDirectory(withUnrelatedFiles.resolve("n2.journal"));
    Path readableByOthers = createPrivateDirectory("glomers-999999999-2");
    Files.setPosixFilePermissions(readableByOthers, PosixFilePermissions.fromString("rwxr-xr-x"));
    Path withOtherName = createPrivateDirectory("glomers-999999999-3-4");
    Path file = Files.createFile(root.resolve("glomers-999999999-5"));
    Path target = createPrivateDirectory("target");
    Files.createFile(target.resolve("n1.journal"));
    Path link = Files.createSymbolicLink(root.resolve("glomers-999999999-6"), target);
    Path withLinkedJournal = createPrivateDirectory("glomers-999999999-7");
    Files.createSymbolicLink(withLinkedJournal.resolve("n1.journal"), target.resolve("n1.journal"));

    directories.getOrCreate();
    assertThat(withUnrelatedFiles.resolve("notes.txt")).exists();
    assertThat(withUnrelatedFiles.resolve("n2.journal")).exists();
    assertThat(withUnrelatedFiles.resolve("n1.journal")).doesNotExist();
    assertThat(readableByOthers).exists();
    assertThat(withOtherName).exists();
    assertThat(file).exists();
    assertThat(link).isSymbolicLink();
    assertThat(target.resolve("n1.journal")).exists();
    assertThat(withLinkedJournal).exists();
  }
}
