package dev.glomers.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.cli.Shell.Result;
import java.io.BufferedReader;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that the packaged {@code test} and {@code serve} share the store of their directory. */
class StoreIT extends LauncherFixture {
  @Test
  void serveShowsTheRunThatTestHasStoredWithoutAMaelstrom() throws Exception {
    Result test = run(Map.of(), "", glomers("test", "1", "--bin", "sh", "--", "-c", "echo hi >&2"));
    Path latest = workDirectory.resolve("store/latest").toRealPath();
    assertThat(test.err())
        .endsWith("glomers: stored the run in store/echo/" + latest.getFileName() + "\n");

    ProcessBuilder command = new ProcessBuilder(glomers("serve", "--port", "0"));
    command.environment().put("MAELSTROM", "nowhere");
    Process serve = command.directory(workDirectory.toFile()).start();
    try (BufferedReader out = serve.inputReader(UTF_8)) {
      URI url = URI.create(out.readLine());
      assertThat(url).hasHost("127.0.0.1");
      assertThat(download(url)).contains(">invalid<", "report.html", "messages.svg", "<small>");
      assertThat(download(url.resolve("files/latest/node-logs/n0.log"))).isEqualTo("hi\n");
    } finally {
      serve.destroy();
    }
  }

  @Test
  @Tag("long")
  void interruptedRunBecomesTheLatestSoThatNoScriptReadsOlderResults() throws Exception {
    String interruptsGlomers = "kill -TERM $PPID; cat >/dev/null";

    run(Map.of(), "", glomers("test", "1", "--bin", "sh", "--", "-c", interruptsGlomers));

    Path latest = workDirectory.resolve("store/latest");
    assertThat(latest.resolve("node-logs")).isDirectory();
    assertThat(latest.resolve("results.edn")).doesNotExist();
  }

  private static String download(URI url) throws Exception {
    try (InputStream in = url.toURL().openStream()) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }
}
