package dev.glomers.session;

import dev.glomers.config.CommandLineProperties;
import dev.glomers.config.source.ConfigFiles;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.PartProperties;
import dev.glomers.part.PartSources;
import dev.glomers.part.Parts;
import dev.glomers.session.beans.CloneBuild;
import dev.glomers.support.cleanup.CleanupScope;
import dev.glomers.support.index.ApplicationClasses;
import dev.glomers.support.installation.Installation;
import dev.glomers.support.text.Notice;
import dev.glomers.support.text.ShellWords;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Provides an executable that runs one node of a part, for Maelstrom's option {@code --bin}. */
public final class NodeLauncher {
  /** Matches the JVM's system properties that configure a node, besides the declared ones. */
  private static final String NODE_PROPERTY =
      "(%|glomers\\.|quarkus\\.(profile|config\\.|log\\.)).*";

  /** The launcher sets this property to the reason why it has no class archive, if it has none. */
  private static final String NO_ARCHIVE_PROPERTY = "dev.glomers.no-archive";

  /** Without a class archive, this number of nodes needs several seconds to start on two cores. */
  private static final int MANY_NODES = 10;

  private NodeLauncher() {}

  /** Warns if a test's nodes may miss the deadline of {@code init} for lack of a class archive. */
  public static void warnOfSlowStart(OfficialTest test) {
    String reason = System.getProperty(NO_ARCHIVE_PROPERTY, "");
    if (test.nodeCount() >= MANY_NODES && !reason.isEmpty()) {
      Notice.printOnce(
          "%d nodes will start slowly, and may reply to init too late, because they have no class archive: %s"
              .formatted(test.nodeCount(), reason));
    }
  }

  /**
   * Returns a launcher whose node has the configuration that the part has in this process. It is
   * the launcher from the build if the environment variables, which the node inherits, are enough
   * to ensure that. Otherwise it is a temporary script, which the scope owns.
   */
  public static Path findOrCreate(Part part, CleanupScope scope) {
    CloneBuild.requireCurrent();
    Installation installation = ApplicationClasses.installation();
    ConfigFiles files = Parts.find().files();
    List<String> options = new ArrayList<>();
    Path userDirectory = PartSources.userDirectory();
    if (userDirectory != null) {
      options.addAll(List.of(PartSources.DIRECTORY_OPTION, userDirectory.toString()));
    }
    propertiesOf(part).forEach((name, value) -> options.add("-D" + name + "=" + value));
    // The files in quarkus.config.locations may have relative paths.
    boolean needsWorkingDirectory =
        files.readsWorkingDirectory()
            || part.configuration().isPropertyPresent("quarkus.config.locations");

    Path prebuilt = installation.launchers().resolve(part.name());
    if (options.isEmpty() && !needsWorkingDirectory && Files.exists(prebuilt)) {
      return prebuilt;
    }
    List<String> command =
        new ArrayList<>(List.of(installation.launcher().toString(), "node", part.name()));
    command.addAll(options);
    String changeDirectory =
        needsWorkingDirectory
            ? "cd " + ShellWords.quote(Path.of("").toAbsolutePath().toString()) + " || exit\n"
            : "";
    String words = ShellWords.join(command);
    return writeTemporaryScript(
        scope, "#!/bin/sh\n" + changeDirectory + "exec " + words + " \"$@\"\n");
  }

  /** Returns the properties that a new process would not find in a file or in its environment. */
  private static Map<String, String> propertiesOf(Part part) {
    Map<String, String> properties = new TreeMap<>(CommandLineProperties.get());
    Set<String> declared = PartProperties.names();
    for (String name : System.getProperties().stringPropertyNames()) {
      if (name.matches(NODE_PROPERTY) || declared.contains(name)) {
        properties.put(name, System.getProperty(name));
      }
    }
    properties.putAll(part.givenProperties());
    return properties;
  }

  private static Path writeTemporaryScript(CleanupScope scope, String text) {
    try {
      Path script = scope.newDirectory().resolve("node.sh");
      Files.writeString(script, text);
      return Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
