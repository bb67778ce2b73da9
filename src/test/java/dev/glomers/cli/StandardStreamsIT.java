package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.cli.Shell.Result;
import java.io.BufferedReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIf;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests what the packaged program writes to stdout and stderr, and how it handles closed streams
 * and signals.
 */
class StandardStreamsIT extends LauncherFixture {
  @ParameterizedTest
  @CsvSource({
    "CDPATH, .:..",
    "LC_ALL, C",
    "LC_ALL, none",
    "TMPDIR, /nonexistent",
    "HOME, ''",
    "_JAVA_OPTIONS, -XX:+UseG1GC",
    "JAVA_TOOL_OPTIONS, -XX:+UseG1GC",
    "JAVA_TOOL_OPTIONS, -Xshare:off",
    "JAVA_TOOL_OPTIONS, -Xlog:gc -verbose:class",
    "JDK_JAVA_OPTIONS, -XX:+UseParallelGC",
    "QUARKUS_BANNER_ENABLED, true",
    "QUARKUS_LOG_CONSOLE_STDERR, false",
  })
  @Tag("long")
  void nodeWritesOnlyProtocolMessagesToStdoutInAnyEnvironment(String name, String value)
      throws Exception {
    Map<String, String> environment = Map.of(name, value, "QUARKUS_LOG_LEVEL", "DEBUG");
    assertEchoes(run(environment, INIT + ECHO, node("1-echo").toString()));
    assertThat(run(environment, "", glomers("parts")).out()).contains("1-echo  ");
  }

  @Test
  @DisabledIf(Shell.NATIVE)
  void jvmDiagnosticsGoToStderr() throws Exception {
    Map<String, String> verboseJvm = Map.of("JAVA_TOOL_OPTIONS", "-XX:+PrintCompilation");
    Result result = run(verboseJvm, INIT + ECHO, node("1-echo").toString());
    assertEchoes(result);
    assertThat(result.err()).contains("JAVA_TOOL_OPTIONS", "java.lang.Object::<init>");
  }

  @Test
  @Tag("long")
  void tableAndReportAreIdenticalInEveryLocale() throws Exception {
    String[] command =
        glomers("simulate", "1", "--report", workDirectory.resolve("r.html").toString());
    Result english = run(Map.of(), "", command);
    String report = Files.readString(workDirectory.resolve("r.html"));
    for (String language : List.of("ar -Duser.country=EG", "de -Duser.country=DE", "tr")) {
      Map<String, String> localized = Map.of("JAVA_TOOL_OPTIONS", "-Duser.language=" + language);
      assertThat(run(localized, "", command).out())
          .isEqualTo(english.out())
          .containsPattern("\\d\\.\\d");
      assertThat(Files.readString(workDirectory.resolve("r.html"))).isEqualTo(report);
    }
  }

  @Test
  @Tag("long")
  void nodeStartedWithClosedStdinExitsQuietly() throws Exception {
    Result result = run(Map.of(), "", "sh", "-c", "exec \"$0\" <&-", node("1-echo").toString());
    assertThat(result).isEqualTo(new Result(0, "", ""));
  }

  @Test
  void nodeExitsQuietlyIfStdinEndsBeforeInit() throws Exception {
    Result result = run(Map.of(), "", node("1-echo").toString());
    assertThat(result).isEqualTo(new Result(0, "", ""));
  }

  @Test
  @SuppressWarnings("try") // The test closes the node's stdout early on purpose.
  void nodeExitsQuietlyWhenTheReaderClosesItsStdout() throws Exception {
    Path err = workDirectory.resolve("err");
    Process process =
        new ProcessBuilder(node("1-echo").toString()).redirectError(err.toFile()).start();
    try (OutputStream in = process.getOutputStream();
        BufferedReader out = process.inputReader()) {
      in.write(INIT.getBytes(StandardCharsets.UTF_8));
      in.flush();
      assertThat(out.readLine()).contains("init_ok");
      out.close();
      in.write(ECHO.getBytes(StandardCharsets.UTF_8));
      in.flush();
      assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
    }
    assertThat(Files.readString(err)).isEmpty();
    assertThat(process.exitValue()).isZero();
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs /dev/full")
  @Tag("long")
  void unwritableStdoutIsReportedInOneLine() throws Exception {
    for (String output : List.of(">/dev/full", ">&-")) {
      String script = "exec \"$@\" " + output;
      Result result = run(Map.of(), INIT, "sh", "-c", script, "sh", node("1-echo").toString());
      assertThat(result.err()).startsWith("cannot write: ").hasLineCount(1);
      result = run(Map.of(), "", "sh", "-c", script, "sh", glomers("parts")[0], "parts");
      assertThat(result.err()).startsWith("glomers: cannot write to stdout: ").hasLineCount(1);
      assertThat(result.status()).isEqualTo(2);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "1, 0",
    "1 --budget 1h --json, 0",
    "3a --solution textbook --nemesis kill --nemesis-interval 1, 1"
  })
  @Tag("long")
  void brokenPipeOnStdoutDoesNotChangeTheExitStatus(String arguments, int status) throws Exception {
    Path err = workDirectory.resolve("err");
    Process process =
        new ProcessBuilder(glomers(("simulate " + arguments).split(" ", -1)))
            .redirectError(err.toFile())
            .start();
    process.getInputStream().close();
    assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
    assertThat(Files.readString(err)).doesNotContain("stdout");
    assertThat(process.exitValue()).isEqualTo(status);
  }

  @Test
  @Tag("long")
  void sweepStoppedBySigtermReportsHowManySeedsRan() throws Exception {
    Path err = workDirectory.resolve("err");
    Process process =
        new ProcessBuilder(glomers("simulate", "1", "--budget", "1h", "--json"))
            .redirectError(err.toFile())
            .start();
    try (BufferedReader out = process.inputReader()) {
      assertThat(out.readLine()).startsWith("{\"test\":\"1-echo\"");
      // Send SIGTERM through the handle, because Process.destroy() would also close the output.
      process.toHandle().destroy();
      assertThat(out.lines()).allMatch(line -> line.endsWith("}"));
      assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
    }
    assertThat(Files.readString(err))
        .matches("glomers: 1-echo: interrupted, seeds run: \\d+, failed: 0\n");
    assertThat(process.exitValue()).isEqualTo(2);
  }
}
