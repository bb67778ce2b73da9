package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.cli.Shell.Result;
import dev.glomers.support.files.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIf;

/** Tests that nodes load our classes from a class archive, or that the user learns why not. */
@DisabledIf(Shell.NATIVE)
class ClassArchiveIT extends LauncherFixture {
  private static final String FROM_ARCHIVE = "shared objects file";

  /**
   * A fake {@code java} that trains at once. Like JDK 17, it archives no classes from a path with a
   * space. For any other command, it prints its arguments.
   */
  private static final String FAKE_JAVA =
      """
      #!/bin/sh
      for argument; do
        case $argument in
          -XX:DumpLoadedClassList=*) touch "${argument#*=}"; exit ;;
          -Xshare:dump) dump=true ;;
          -XX:SharedArchiveFile=*) archive=${argument#*=} ;;
          --dry-run)
            case $archive in *' '*) ;; *) echo 'dev.glomers.Main source: shared objects file' ;; esac
            exit ;;
        esac
      done
      if [ -n "$dump" ]; then : >"$archive"; else echo "$@"; fi
      """;

  private final Map<String, String> variables = new HashMap<>();

  @Test
  void firstNodeAfterABuildInAPathWithASpaceStartsFromAnArchive() throws Exception {
    variables.put("XDG_CACHE_HOME", workDirectory.resolve("cache").toString());
    Path target = copyBuild("my clone");

    assertThat(finishBuild(target)).isEmpty();

    assertThat(sourceOfMainClass(workDirectory, variables, target.resolve("nodes/1-echo")))
        .isEqualTo(FROM_ARCHIVE);
  }

  @Test
  void buildAndCommandsKnowWhyThereIsNoArchiveAndDoNotTrainAgain() throws Exception {
    useFakeJdkAndCache("my cache");
    Path target = copyBuild("my clone");

    assertThat(finishBuild(target)).contains("slowly", "my cache", "XDG_CACHE_HOME");

    Result command = runParts(target);
    assertThat(command.out()).contains("no-archive=this JDK cannot archive classes");
    assertThat(command.err()).isEmpty();
  }

  @Test
  @Tag("long")
  void archiveOfAMovedBuildIsNotTrusted() throws Exception {
    Path cache = useFakeJdkAndCache("cache");
    Path target = copyBuild("clone");
    finishBuild(target);
    assertThat(runParts(target).out()).doesNotContain(cache.toString());

    Path moved = Files.move(target, workDirectory.resolve("moved"));

    assertThat(runParts(moved).out()).contains("SharedArchiveFile=" + cache);
  }

  @Test
  @Tag("long")
  void archiveOfAChangedJarIsNotTrusted() throws Exception {
    Path cache = useFakeJdkAndCache("cache");
    Path target = copyBuild("clone");
    finishBuild(target);

    Files.setLastModifiedTime(
        target.resolve("quarkus-app/quarkus-run.jar"), FileTime.fromMillis(0));

    assertThat(runParts(target).out()).contains("SharedArchiveFile=" + cache);
  }

  @Test
  @Tag("long")
  void cacheKeepsTheJarOfAnOldBuildForADayAfterItIsReplaced() throws Exception {
    Path cache = useFakeJdkAndCache("cache");
    Path target = copyBuild("my clone");
    finishBuild(target);

    makeAllFilesOld(cache);
    buildAnotherJar(target, "the second build");
    assertThat(filesNamed("quarkus-run.jar", cache)).hasSize(2);

    makeAllFilesOld(cache);
    buildAnotherJar(target, "the third build");
    assertThat(filesNamed("quarkus-run.jar", cache)).hasSize(2);
    assertThat(filesNamed("glomers.jsa", cache)).hasSize(1);
  }

  @Test
  @Tag("long")
  void replacedBuildThatReturnsGetsAnArchiveAgain() throws Exception {
    useFakeJdkAndCache("cache");
    Path target = copyBuild("my clone");
    buildAnotherJar(target, "the first build");
    buildAnotherJar(target, "the second build");

    assertThat(buildAnotherJar(target, "the first build")).isEmpty();
  }

  @Test
  @Tag("long")
  void buildFindsItsArchiveDespiteASearchPathForCd() throws Exception {
    useFakeJdkAndCache("cache");
    variables.put("CDPATH", ".");

    assertThat(finishBuild(copyBuild("my clone"))).isEmpty();
  }

  @Test
  @Tag("long")
  void commandThatStartsManyNodesWithoutAnArchiveSaysWhyTheyAreSlow() throws Exception {
    Path maelstrom = script("maelstrom", "#!/bin/sh\nexit 255\n");
    Map<String, String> environment = Map.of("MAELSTROM", maelstrom.toString());
    String glomers = copyBuild("copy").resolve("glomers").toString();

    assertThat(run(environment, "", glomers, "maelstrom", "3d").err())
        .contains("25 nodes will start slowly", "XDG_CACHE_HOME");
    assertThat(run(environment, "", glomers, "maelstrom", "1").err()).doesNotContain("slowly");
  }

  /** Starts a node, and returns the place from which its JVM loads our main class. */
  static String sourceOfMainClass(Path directory, Map<String, String> variables, Path node)
      throws IOException, InterruptedException {
    Map<String, String> logging = new HashMap<>(variables);
    logging.put("_JAVA_OPTIONS", "-Xlog:class+load:stderr");
    String log = new Shell(directory, logging).run("", node.toString()).err();
    String marker = "dev.glomers.Main source: ";
    assertThat(log).contains(marker);
    int start = log.indexOf(marker) + marker.length();
    return log.substring(start, log.indexOf('\n', start));
  }

  /** Repeats the last step of the build in a copy, and returns what that step tells the user. */
  private String finishBuild(Path target) throws Exception {
    Files.move(target.resolve("glomers"), target.resolve("quarkus-app/launcher/glomers"));
    Directories.deleteTree(target.resolve("nodes"));
    Files.deleteIfExists(target.resolve("quarkus-app/glomers.jsa"));
    Result result = new Shell(target, variables).run("", "sh", "quarkus-app/launcher/launchers.sh");
    assertThat(result.status()).as(result.err()).isZero();
    return result.out() + result.err();
  }

  private String buildAnotherJar(Path target, String content) throws Exception {
    Files.writeString(target.resolve("quarkus-app/quarkus-run.jar"), content);
    return finishBuild(target);
  }

  private static void makeAllFilesOld(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.toList()) {
        Files.setLastModifiedTime(file, FileTime.fromMillis(0));
      }
    }
  }

  private static List<Path> filesNamed(String name, Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      return files.filter(file -> file.endsWith(name)).toList();
    }
  }

  private Result runParts(Path target) throws Exception {
    return run(variables, "", target.resolve("glomers").toString(), "parts");
  }

  private Path useFakeJdkAndCache(String cacheName) throws IOException {
    script("jdk/bin/java", FAKE_JAVA);
    Files.writeString(workDirectory.resolve("jdk/release"), "JAVA_VERSION=\"17.0.1\"\n");
    Path cache = workDirectory.resolve(cacheName);
    variables.put("JAVA_HOME", workDirectory.resolve("jdk").toString());
    variables.put("XDG_CACHE_HOME", cache.toString());
    return cache;
  }

  private Path script(String name, String text) throws IOException {
    Path file = workDirectory.resolve(name);
    Files.createDirectories(file.getParent());
    assertThat(Files.writeString(file, text).toFile().setExecutable(true)).isTrue();
    return file;
  }
}
