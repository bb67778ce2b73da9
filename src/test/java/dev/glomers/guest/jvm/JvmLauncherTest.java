package dev.glomers.guest.jvm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JvmLauncherTest {
  private static final Set<String> VARIABLES =
      Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");
  private static final int OFFSET_OF_MINOR_VERSION = 4;
  private static final short PREVIEW_VERSION = -1;
  private static final String SOURCE =
      """
      public class Node { public static void main(String[] a) { Library.greet(); } }
      class Library {
        static void greet() {
          System.out.println("the node runs in " + System.getProperty("java.io.tmpdir"));
        }
      }
      """;

  @TempDir Path directory;

  @Test
  void nodeStartsWithAPreviewLibraryAndWithTheUsersCollectorAndTmpdir() throws IOException {
    String java = System.getProperty("java.home") + "/bin/java";
    Path script =
        new JvmLauncher(java, directory.resolve("launcher"))
            .write(List.of(compile()), "Node", List.of());

    for (String variable : VARIABLES) {
      ProcessBuilder node = new ProcessBuilder(script.toString()).redirectErrorStream(true);
      node.environment().keySet().removeAll(VARIABLES);
      node.environment().put(variable, "-XX:+UseG1GC");
      node.environment().put("TMPDIR", directory.toString());
      assertThat(new String(node.start().getInputStream().readAllBytes(), UTF_8))
          .contains("the node runs in " + directory);
    }
  }

  @Test
  void earlierScriptKeepsWorkingWhileTheNextIsWritten() throws IOException {
    Path launcher = directory.resolve("launcher");
    List<Path> classes = List.of(Files.createDirectory(directory.resolve("classes")));
    Path script = new JvmLauncher("true", launcher).write(classes, "Node", List.of());
    String earlier = Files.readString(script);
    // This stand-in for the JVM runs during the training, and sees what another node would see.
    Path java =
        Files.writeString(
            directory.resolve("java"), "#!/bin/sh\ncp '%s' \"$0.saw\"\n".formatted(script));
    assertThat(java.toFile().setExecutable(true)).isTrue();

    new JvmLauncher(java.toString(), launcher).write(classes, "Node", List.of());

    assertThat(directory.resolve("java.saw")).hasContent(earlier);
    assertThat(launcher.toFile().list()).containsExactlyInAnyOrder("node", "0.jar");
  }

  /** Marks the library by hand, because each JDK has different preview features. */
  private Path compile() throws IOException {
    Path classes = Files.createDirectory(directory.resolve("classes"));
    Path source = Files.writeString(classes.resolve("Node.java"), SOURCE);
    ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow();
    assertThat(javac.run(System.out, System.err, "-cp", classes.toString(), source.toString()))
        .isZero();
    Path library = classes.resolve("Library.class");
    byte[] bytes = Files.readAllBytes(library);
    ByteBuffer.wrap(bytes).putShort(OFFSET_OF_MINOR_VERSION, PREVIEW_VERSION);
    Files.write(library, bytes);
    return classes;
  }
}
