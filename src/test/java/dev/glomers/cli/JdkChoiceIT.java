package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.glomers.cli.Shell.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIf;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that the launcher uses a class data sharing archive only with the JDK that created it,
 * even if {@code java} is a shim that forwards to one of several JDKs.
 */
@DisabledIf(Shell.NATIVE)
class JdkChoiceIT {

  /** A {@code java} shim like those of macOS and asdf. It starts the JDK named in $SELECTED_JDK. */
  private static final String SHIM =
      """
      #!/bin/sh
      [ -n "$SELECTED_JDK" ] || { echo 'No version is set' >&2; exit 1; }
      exec "$SELECTED_JDK/bin/java" "$@"
      """;

  /**
   * A fake {@code java}. Asked to create a class archive, it writes its own path into that file.
   * Otherwise it prints the archive that it was given, which reveals the JDK that created the
   * archive.
   */
  private static final String FAKE_JAVA =
      """
      #!/bin/sh
      for argument; do
        case $argument in
          -fullversion) echo "JVM path is ${0%/bin/java}/lib/server/libjvm.so"; exit ;;
          -XX:DumpLoadedClassList=*) touch "${argument#*=}"; exit ;;
          --dry-run) echo 'dev.glomers.Main source: shared objects file'; exit ;;
          -Xshare:dump) dump=true ;;
          -XX:SharedArchiveFile=*) archive=${argument#*=} ;;
        esac
      done
      if [ -n "$dump" ]; then echo "$0" >"$archive"; else head -c 1000 "$archive"; fi
      """;

  @TempDir Path directory;

  private final Map<String, String> variables = new HashMap<>();

  @BeforeEach
  void putTheShimOnThePath() throws IOException {
    Path shim = script(directory.resolve("shims/java"), SHIM);
    variables.put("PATH", shim.getParent() + ":" + System.getenv("PATH"));
    variables.put("JAVA_HOME", "");
    variables.put("XDG_CACHE_HOME", directory.resolve("cache").toString());
  }

  @Test
  void shimThatSelectsTheBuildJdkUsesTheClassArchiveOfTheBuild() throws Exception {
    assumeTrue(
        Files.exists(Path.of(Shell.GLOMERS).resolveSibling("quarkus-app/glomers.jsa")),
        "JDK 17 makes no archive in a path with a space or an accent");
    variables.put("XDG_CACHE_HOME", "/dev/null");
    variables.put("SELECTED_JDK", System.getProperty("java.home"));

    assertThat(sourceOfMainClass()).isEqualTo("shared objects file");
  }

  @Test
  @Tag("long")
  void eachJdkBehindAShimGetsItsOwnCachedClassArchive() throws Exception {
    Path first = fakeJdk("first", "25.0.1");
    Path second = fakeJdk("second", "25.0.1");
    // The launcher must not rely on timestamps alone: Nix gives all files the same timestamp.
    Files.setLastModifiedTime(java(second), Files.getLastModifiedTime(java(first)));

    variables.put("SELECTED_JDK", first.toString());
    assertLauncherCreatesArchiveFor(first);
    variables.put("SELECTED_JDK", second.toString());
    assertLauncherCreatesArchiveFor(second);
    variables.put("SELECTED_JDK", first.toString());
    assertThat(glomers("parts")).isEqualTo(new Result(0, java(first) + "\n", ""));
  }

  @Test
  @Tag("long")
  void jdkUpgradedInPlaceGetsANewClassArchive() throws Exception {
    Path jdk = fakeJdk("jdk", "25.0.1");
    variables.put("JAVA_HOME", jdk.toString());
    assertLauncherCreatesArchiveFor(jdk);
    Files.setLastModifiedTime(java(jdk), FileTime.fromMillis(1_000_000));
    assertLauncherCreatesArchiveFor(jdk);
  }

  @Test
  void shimWithoutAJdkIsReportedWithStatus2() throws Exception {
    Result result = glomers("parts");
    assertThat(result.err()).startsWith("glomers: ").contains("Java 17", "No version is set");
    assertThat(result.status()).isEqualTo(2);
  }

  @Test
  void jdkOlderThan17IsReportedWithStatus2() throws Exception {
    variables.put("SELECTED_JDK", fakeJdk("old", "11.0.2").toString());
    Result result = glomers("parts");
    assertThat(result.err()).contains("too old", "Java 17").hasLineCount(2);
    assertThat(result.status()).isEqualTo(2);
  }

  private void assertLauncherCreatesArchiveFor(Path jdk) throws Exception {
    Result result = glomers("parts");
    assertThat(result.err()).contains(directory.resolve("cache").toString());
    assertThat(result.out()).isEqualTo(java(jdk) + "\n");
  }

  private String sourceOfMainClass() throws Exception {
    return ClassArchiveIT.sourceOfMainClass(directory, variables, LauncherFixture.node("1-echo"));
  }

  private Path fakeJdk(String name, String version) throws IOException {
    Path jdk = directory.resolve(name);
    script(java(jdk), FAKE_JAVA);
    Files.createDirectories(jdk.resolve("lib/server"));
    Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
    return jdk;
  }

  private static Path java(Path jdk) {
    return jdk.resolve("bin/java");
  }

  private static Path script(Path file, String text) throws IOException {
    Files.createDirectories(file.getParent());
    assertThat(Files.writeString(file, text).toFile().setExecutable(true)).isTrue();
    return file;
  }

  private Result glomers(String... arguments) throws IOException, InterruptedException {
    return new Shell(directory, variables).run("", Shell.glomersCommand(arguments));
  }
}
