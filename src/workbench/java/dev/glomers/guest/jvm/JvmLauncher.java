package dev.glomers.guest.jvm;

import dev.glomers.guest.UserEnvironment;
import dev.glomers.guest.process.NodeDirectories;
import dev.glomers.support.cleanup.CleanupScope;
import dev.glomers.support.concurrent.Tasks;
import dev.glomers.support.text.ShellWords;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Writes a script that starts a JVM program as quickly as it can, because 25 nodes must reply to
 * {@code init} within 10 s. The script uses only the quick compiler, and an archive of the classes
 * that the program has loaded in a training run.
 *
 * @param java the command that starts a JVM
 * @param directory receives the script and its files, and belongs to this program alone
 */
record JvmLauncher(String java, Path directory) {
  /** These options also keep the JVM from logging to stdout. */
  private static final List<String> QUICK_START_OPTIONS =
      List.of(
          "-XX:+DisplayVMOutputToStderr",
          "-Xlog:disable",
          "-XX:TieredStopAtLevel=1",
          "-XX:-UsePerfData");

  private static final String SCRIPT_HEADER =
      """
      #!/bin/sh
      # A JVM refuses two garbage collectors, so a collector that the environment names wins.
      collector=-XX:+UseSerialGC
      case "$JAVA_TOOL_OPTIONS $JDK_JAVA_OPTIONS $_JAVA_OPTIONS" in *-XX:+Use*GC*) collector= ;; esac
      # On Linux, a JVM ignores TMPDIR, by which Glomers gives each cluster its own directory.
      tmpdir=-Djava.io.tmpdir=${TMPDIR:-/tmp}
      case "$JAVA_TOOL_OPTIONS $JDK_JAVA_OPTIONS" in *-Djava.io.tmpdir=*) tmpdir= ;; esac
      """;

  private static final String INIT =
      """
      {"id":0,"src":"c0","dest":"n0","body":{"type":"init","node_id":"n0","node_ids":["n0"],"msg_id":1}}
      """;

  private static final Duration MAX_TRAINING_TIME = Duration.ofSeconds(5);
  private static final Duration MAX_ARCHIVING_TIME = Duration.ofSeconds(30);

  /**
   * Writes the script and its files, and returns the script. Maelstrom or another check may be
   * using the earlier script, so each file is written as a draft and then replaced atomically. A
   * JVM that starts in between ignores the archive, because the archive does not match the jars.
   */
  Path write(List<Path> classPath, String mainClass, List<String> arguments) throws IOException {
    Files.createDirectories(directory);
    try (CleanupScope scope = CleanupScope.open()) {
      Path drafts = scope.newDirectoryIn(directory);
      List<String> program = List.of("-cp", packDirectories(classPath, drafts), mainClass);

      Path script = drafts.resolve("node");
      Path archive = drafts.resolve("classes.jsa");
      writeScript(script, List.of("-XX:ArchiveClassesAtExit=" + archive), program);
      List<String> training = new ArrayList<>(List.of("sh", script.toString()));
      training.addAll(arguments);
      boolean hasArchive = train(training, scope) && Files.exists(archive);
      writeScript(
          script,
          hasArchive ? List.of("-XX:SharedArchiveFile=" + publish(archive)) : List.of(),
          program);
      return publish(script);
    }
  }

  /** Moves a draft into the directory, and returns its new path. */
  private Path publish(Path draft) throws IOException {
    return Files.move(
        draft, directory.resolve(draft.getFileName()), StandardCopyOption.ATOMIC_MOVE);
  }

  private void writeScript(Path script, List<String> archiveOptions, List<String> program)
      throws IOException {
    List<String> words = new ArrayList<>(JvmTool.NODE_OPTIONS);
    words.addAll(QUICK_START_OPTIONS);
    words.addAll(archiveOptions);
    words.addAll(program);
    String command =
        ShellWords.quote(java) + " $collector ${tmpdir:+\"$tmpdir\"} " + ShellWords.join(words);
    Files.writeString(script, SCRIPT_HEADER + "exec " + command + " \"$@\"\n");
    Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  /** Returns a class path in which each directory is a jar, because only jars can be archived. */
  private String packDirectories(List<Path> classPath, Path drafts) throws IOException {
    List<String> jars = new ArrayList<>();
    for (Path entry : classPath) {
      Path jar = entry;
      if (Files.isDirectory(entry)) {
        Path draft = drafts.resolve(jars.size() + ".jar");
        pack(entry, draft);
        jar = publish(draft);
      }
      jars.add(jar.toString());
    }
    return String.join(File.pathSeparator, jars);
  }

  private static void pack(Path classes, Path jar) throws IOException {
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(jar));
        Stream<Path> files = Files.walk(classes)) {
      for (Path file : files.filter(each -> !each.equals(classes)).toList()) {
        boolean isDirectory = Files.isDirectory(file);
        zip.putNextEntry(new ZipEntry(classes.relativize(file) + (isDirectory ? "/" : "")));
        if (!isDirectory) {
          Files.copy(file, zip);
        }
      }
    }
  }

  /**
   * Sends {@code init} to one node, and ends the node after its reply. Returns whether the JVM has
   * exited in order, and so has had the time to write its archive.
   */
  private static boolean train(List<String> command, CleanupScope scope) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD);
    NodeDirectories.PRIVATE.applyTo(builder, scope);
    Process node = scope.start(UserEnvironment.restore(builder));
    FutureTask<Integer> firstByte =
        new FutureTask<>(
            () -> {
              node.getOutputStream().write(INIT.getBytes(StandardCharsets.UTF_8));
              node.getOutputStream().flush();
              return node.getInputStream().read();
            });
    Tasks.newDaemon("training", firstByte).start();
    Tasks.awaitEnd(firstByte, MAX_TRAINING_TIME);
    node.toHandle().destroy();
    return Tasks.awaitEnd(node.onExit(), MAX_ARCHIVING_TIME);
  }
}
