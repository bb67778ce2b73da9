package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.session.project.Starter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code glomers check} on a learner's code in the plain Java starter. */
@Tag("long")
class JavaStarterIT {
  /** An echo node. The placeholder, in line 9, is the first statement of its handler. */
  @SuppressWarnings("InlineFormatString") // The program is too long to stand inside a method.
  private static final String ECHO =
      """
      package glomers;

      import java.util.Map;

      public final class Echo {
        public static void main(String[] args) throws Exception {
          Node node = new Node();
          node.on("echo", request -> {
            %s
            node.reply(request, Map.of("type", "echo_ok", "echo", request.body().get("echo")));
          });
          node.run();
        }
      }
      """;

  @TempDir Path directory;

  private Shell.Result checkEchoWith(String statement) throws Exception {
    Path project = directory.resolve("project");
    Starter.JAVA.writeTo(project);
    Files.writeString(
        project.resolve("src/main/java/glomers/Echo.java"), ECHO.formatted(statement));
    String repository = "-Dmaven.repo.local=" + System.getProperty("build.repository");
    return new Shell(directory, Map.of("MAVEN_ARGS", repository))
        .run("", "sh", "-c", "cd project && exec \"$0\" check 1 2>&1", Shell.GLOMERS);
  }

  /** The exception's text is so short that the error reply repeats all of it. */
  @Test
  void exceptionIsShownWithTheLearnersLine() throws Exception {
    assertThat(checkEchoWith("Map.of(\"key\", null);").out())
        .containsSubsequence("NullPointerException", "Map.of(", "(Echo.java:9)");
  }

  @Test
  void casFromNullCreatesAKey() throws Exception {
    Shell.Result result =
        checkEchoWith(
            """
            Store store = new Store(node, "lin-kv");
            store.cas("key", null, 1);
            store.read("key", Integer.class).orElseThrow();
            """);

    assertThat(result.status()).as(result.out()).isZero();
  }
}
