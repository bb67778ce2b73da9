package dev.glomers.cli;

import static dev.glomers.session.beans.QuarkusStarter.LINE_OF_STATEMENTS;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.Released;
import dev.glomers.Suite;
import dev.glomers.session.beans.QuarkusStarter;
import dev.glomers.session.beans.RefusedWiring;
import dev.glomers.support.files.Directories;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Uses the project of {@code glomers init quarkus} as a learner does. */
class QuarkusProjectIT {
  @TempDir Path directory;

  private QuarkusStarter starter;
  private final Map<String, String> variables = new HashMap<>();

  @BeforeEach
  void initProject() throws Exception {
    variables.put("PATH", Path.of(Shell.GLOMERS).getParent() + ":" + System.getenv("PATH"));
    // This repository lacks Glomers, and reads all other dependencies from the real one.
    variables.put(
        "MAVEN_ARGS",
        "-Dmaven.repo.local=%s -Dmaven.repo.local.tail=%s"
            .formatted(directory.resolve("repository"), System.getProperty("build.repository")));
    variables.putAll(Shell.SHORT_LIVED_JVMS);
    new Shell(directory, variables).output("sh", "-c", "glomers init quarkus 'my nodes'");
    starter = new QuarkusStarter(directory.resolve("my nodes"));
  }

  private String run(int expectedStatus, String script) throws Exception {
    Shell.Result result =
        new Shell(directory, variables).run("", "sh", "-ec", "cd 'my nodes'; " + script);
    String output = result.out() + result.err();
    assertThat(result.status()).as(output).isEqualTo(expectedStatus);
    return output;
  }

  /** Returns the rest of the first line that contains a text, beginning with that text. */
  private static String lineFrom(String output, String text) {
    assertThat(output).contains(text);
    return output.substring(output.indexOf(text)).lines().findFirst().orElseThrow();
  }

  @Test
  void failureShowsTheBeansStateAndItsCommandRepeatsItUntilTheFix() throws Exception {
    starter.paste("LocalLog", "KafkaNode", "my-kafka");

    String output = run(1, "glomers check 5b");

    assertThat(output)
        .containsPattern("n\\d: logs\\[\"\\d+\"] = \\[\\(offset=0, msg=\\d+\\)]")
        .contains("KafkaNode.java ran in the simulator", "return new SendOk(offset);");
    String replay = lineFrom(output, "glomers simulate --replay");
    assertThat(run(1, replay)).contains("your challenge my-kafka");
    run(0, replay + " --solution textbook");
    starter.paste("SharedLog", "KafkaNode", "my-kafka");
    run(0, replay);
  }

  @Test
  @Timeout(300)
  void watchReportsEachMistakeAndGoesOnAfterIt() throws Exception {
    starter.writeEcho("", "int broken = \"\";");
    ProcessBuilder command =
        new ProcessBuilder(Shell.glomersCommand("check", "--watch"))
            .directory(starter.root().toFile())
            .redirectErrorStream(true);
    command.environment().putAll(variables);
    command.environment().put("COLUMNS", "1000");
    Process watch = command.start();
    try {
      BufferedReader screens = watch.inputReader();
      assertThat(readScreen(screens)).containsOnlyOnce("incompatible types");

      saveEcho("System.exit(0);");
      assertThat(readScreen(screens)).contains("exit()", LINE_OF_STATEMENTS);

      saveEcho("");
      assertThat(readScreen(screens))
          .contains("1-echo passed", "Part 2: Unique", "with `generate_ok`");
    } finally {
      stop(watch);
    }
  }

  @Test
  void libraryComesWithTheSourcesOfItsApi() throws IOException {
    String version = libraryVersion();
    String jar = ".mvn/repository/dev/glomers/glomers/%s/glomers-%s-sources.jar";

    try (var sources =
        new ZipFile(starter.root().resolve(jar.formatted(version, version)).toFile())) {
      assertThat(sources.stream().map(ZipEntry::getName))
          .contains(
              "dev/glomers/gossip/Gossip.java",
              "dev/glomers/part/Parts.java",
              "dev/glomers/simulation/TestCluster.java",
              "dev/glomers/testing/Replay.java");
    }
  }

  private String libraryVersion() throws IOException {
    return Files.readString(starter.project().pom()).replaceFirst("(?s).*?<version>(.*?)<.*", "$1");
  }

  @Test
  void nodeSaysThatItIsNotOfTheProject() throws Exception {
    assertThat(run(0, "cd src; glomers node 1"))
        .contains("Glomers' own solution, and not the project in " + starter.root().toRealPath());
  }

  /** Sets one property of the bean in each source, and lets the bean fail with all their values. */
  private void setAPropertyInEachSource() throws IOException {
    Map<String, String> linesByFile =
        Map.of(
            "src/main/resources/META-INF/microprofile-config.properties", "glomers.own.a=1",
            "config/application.properties", "glomers.own.b=2",
            "parts/application-1-echo.properties", "glomers.own.c=3",
            "trial/config/application.properties", "glomers.own.d=4",
            ".env", "GLOMERS_OWN_E=5",
            "trial/.env", "GLOMERS_OWN_F=6");
    for (Map.Entry<String, String> line : linesByFile.entrySet()) {
      Path file = starter.root().resolve(line.getKey());
      Files.createDirectories(file.getParent());
      Files.writeString(file, line.getValue());
    }
    starter.addProperties("glomers.own.g=7");
    variables.put("GLOMERS_OWN_H", "8");
    String field = "@ConfigProperty(name = \"glomers.own.%c\", defaultValue = \"0\") String %<c;";
    starter.writeEcho(
        "abcdefghi".chars().mapToObj(field::formatted).collect(joining()),
        "if (true) throw new IllegalStateException(\"values=\" + a + b + c + d + e + f + g + h + i);");
  }

  /** Runs a command with all sources, in a directory that has files of its own. */
  private void assertSeesAllSources(String command) throws Exception {
    String output = run(1, "cd trial; " + command + " --parts ../parts -Dglomers.own.i=9");

    assertThat(output).contains("values=123456789", "also reading").doesNotContain("is ignored");
  }

  @Test
  @Tag("long")
  void checkGivesABeanItsOwnPropertiesFromEverySource() throws Exception {
    setAPropertyInEachSource();

    assertSeesAllSources("glomers check 1");
  }

  @Test
  @Tag("long")
  void everyCommandAndTheNodeReadTheSameSources() throws Exception {
    setAPropertyInEachSource();
    String test = "glomers test 1 --time-limit 1 --shrink 0s --log-stderr";

    assertSeesAllSources("glomers simulate 1 --log-stderr");
    assertSeesAllSources(test);
    assertSeesAllSources("../target/glomers simulate 1 --log-stderr");
    for (String command : List.of("glomers simulate 1 --log-stderr", "glomers check 1", test)) {
      assertThat(run(1, command))
          .contains("values=120050780")
          .doesNotContain("is ignored", "also reading");
    }
  }

  @Test
  @Tag("long")
  void projectBuildsIfOnlyItsConfigDirectorySetsAPropertyOfItsOwn() throws Exception {
    starter.writeEcho(
        "@ConfigProperty(name = \"glomers.own\", defaultValue = \"0\") String own;",
        "System.err.println(\"own=\" + own);");
    String configure = "mkdir config; echo glomers.own=7 >config/application.properties; ";

    assertThat(run(0, configure + "glomers test 1 --time-limit 1 --log-stderr")).contains("own=7");
  }

  @Test
  @Tag("long")
  void passIsRememberedOnlyWhileNoConfigurationFileChanges() throws Exception {
    starter.writeEcho(
        "@Inject org.eclipse.microprofile.config.Config config;",
        "if (config.getOptionalValue(\"broken\", String.class).isPresent()) return null;");
    assertThat(run(1, "glomers check")).contains("1-echo passed");

    String script = "mkdir -p trial/config; cd trial; echo broken=1 >config/application.properties";

    assertThat(run(1, script + "; glomers check")).contains("1-echo FAILED");

    String parts = "mkdir -p parts; echo %s >parts/application-1-echo.properties; glomers check";
    assertThat(run(1, parts.formatted("other=1") + " --parts parts")).contains("1-echo passed");
    assertThat(run(1, parts.formatted("broken=1") + " --parts parts")).contains("1-echo FAILED");

    String unrelated = "mkdir -p other/config; cd other; touch config/%s.txt; glomers check";
    run(1, unrelated.formatted("first"));
    assertThat(run(1, unrelated.formatted("second"))).containsPattern("1-echo +\\(passed\\)");
  }

  @Test
  @Tag("long")
  void mistakeInASettingGetsOneRefusalWithItsCause() throws Exception {
    assertThat(run(2, "glomers simulate 1 -Dglomers.gossip.intervl=1s"))
        .contains("did you mean glomers.gossip.interval?")
        .containsOnlyOnce("glomers: ");
    assertThat(run(2, "GLOMERS_GOSSIP_INTERVL=1s glomers check 1"))
        .contains("did you mean GLOMERS_GOSSIP_INTERVAL?")
        .containsOnlyOnce("glomers: ");
    String latin1 = "mkdir config; printf 'name=caf\\351' >config/application.properties";
    assertThat(run(2, latin1 + "; glomers simulate 1"))
        .contains("save the file as UTF-8")
        .containsOnlyOnce("glomers: ");
  }

  @Test
  void beanInOurPackageIsStillTheLearners() throws Exception {
    starter.writeEcho("", "");
    starter.replaceIn(
        "src/main/java/org/acme/EchoNode.java", "package org.acme", "package dev.glomers.mine");

    assertThat(run(0, "glomers simulate 1")).contains("your challenge my-echo");
  }

  @Test
  @Timeout(300)
  void visualizerRefusesToRunTheBeansFromBeforeAnEdit() throws Exception {
    ProcessBuilder command =
        new ProcessBuilder(Shell.glomersCommand("watch", "1")).directory(starter.root().toFile());
    command.environment().putAll(variables);
    Process watch = command.start();
    try {
      URI run = URI.create(watch.inputReader().readLine().replace("#", "run?"));
      assertThat(WatchServerFixture.get(run).statusCode()).isEqualTo(200);

      saveEcho("");

      assertThat(WatchServerFixture.get(run).body()).contains("start glomers watch again");
    } finally {
      stop(watch);
    }
  }

  /** Unlike SIGKILL, SIGTERM lets a native command stop the JVM that it has started. */
  private static void stop(Process command) throws InterruptedException {
    command.destroy();
    command.waitFor();
  }

  /** Replaces the file in one step, so that the watcher never sees half of it. */
  private void saveEcho(String statements) throws IOException {
    QuarkusStarter draft = new QuarkusStarter(directory.resolve("draft"));
    Files.createDirectories(draft.sourceOf("EchoNode").getParent());
    draft.writeEcho("", statements);
    Files.move(
        draft.sourceOf("EchoNode"), starter.sourceOf("EchoNode"), StandardCopyOption.ATOMIC_MOVE);
  }

  private static String readScreen(BufferedReader screens) throws IOException {
    StringBuilder screen = new StringBuilder();
    for (String line = screens.readLine(); line != null; line = screens.readLine()) {
      screen.append(line).append('\n');
      if (line.contains("q quit")) {
        break;
      }
    }
    return screen.toString();
  }

  @Test
  @Tag("long")
  void coursesCodePassesAllPartsAndOnlyAChangedBeanRunsAgain() throws Exception {
    starter.paste("Echo", "EchoNode", "my-echo");
    starter.paste("UniqueIds", "UniqueIdsNode", "my-unique-ids");
    starter.paste("BatchingBroadcast", "BroadcastNode", "my-broadcast");
    starter.paste("FreshReadCounter", "CounterNode", "my-counter");
    starter.paste("SharedLog", "KafkaNode", "my-kafka");
    starter.paste("OwnedLog", "OwnerNode", "my-owner");
    starter.paste("AtomicTxn", "TxnNode", "my-txn");
    starter.addProperties("%5c-kafka.glomers.challenge=my-owner");
    assertThat(run(0, "glomers check all"))
        .contains("5c-kafka passed: ./src/main/java/org/acme/OwnerNode.java", "All 14 parts pass.");

    starter.paste("ReadWriteCounter", "CounterNode", "my-counter");

    assertThat(run(1, "glomers check"))
        .contains("4-g-counter FAILED:", "lost-add:")
        .doesNotContain("passed:");
  }

  @Test
  @Tag("long")
  void endlessForwardingIsReportedWithItsLine() throws Exception {
    starter.paste("FloodingBroadcast", "BroadcastNode", "my-broadcast");
    starter.replaceIn("src/main/java/org/acme/BroadcastNode.java", "if (!isNew)", "if (false)");

    assertThat(InProcess.unwrapped(run(1, "glomers check 3b")))
        .contains("without end", "Gossip(value));");
  }

  @Test
  @Tag("long")
  void printedTestIsRedUntilTheFixAndMavenThenBuildsAllLaunchers() throws Exception {
    starter.paste("ReadWriteCounter", "CounterNode", "my-counter");
    String output = run(1, "glomers check 4");
    String method =
        "@Test void replay() { dev.glomers.testing.%s }".formatted(lineFrom(output, "Replay."));
    starter.replaceIn(
        "src/test/java/org/acme/NodesTest.java", "class NodesTest {", "class NodesTest {" + method);

    assertThat(run(1, "./mvnw -q test")).contains("lost-add: ", "CounterNode.java:");

    starter.paste("FreshReadCounter", "CounterNode", "my-counter");
    run(0, "./mvnw -q package");
    assertThat(starter.root().resolve("target/nodes").toFile().list()).hasSize(14);
    assertThat(run(1, "glomers test 1 --time-limit 1")).contains("echo is not implemented yet");

    // The project's own command contains the classes of its build, which are stale now.
    starter.writeEcho("", "");
    assertThat(run(0, "target/glomers check 1")).contains("1-echo passed");
    assertThat(run(0, "target/glomers simulate 1")).contains("your challenge my-echo");
  }

  @Test
  @Tag("long")
  void newDependencyIsSimulatedAndACustomizerGetsTheFullBuild() throws Exception {
    starter.writeEcho("", "org.apache.commons.lang3.Validate.notNull(request);");
    assertThat(run(2, "glomers check 1")).containsOnlyOnce("commons.lang3 does not exist");

    starter.replaceIn(
        "pom.xml",
        "<dependencies>",
        "<dependencies><dependency><groupId>org.apache.commons</groupId>"
            + "<artifactId>commons-lang3</artifactId></dependency>");
    assertThat(run(0, "glomers check 1")).doesNotContain("full Maven build");

    starter.addProperties("quarkus.jackson.property-naming-strategy=UPPER_CAMEL_CASE");
    assertThat(run(1, "glomers check 1")).contains("full Maven build", "1-echo FAILED");
  }

  /** Each case costs a Maven build. {@code QuickBuildTest} checks our refusal of every case. */
  static List<RefusedWiring> refusedWirings() {
    return Suite.sample(1, RefusedWiring.all());
  }

  @ParameterizedTest
  @MethodSource("refusedWirings")
  @Tag("long")
  void wiringThatCheckRefusesIsRefusedByQuarkusToo(RefusedWiring wiring) throws Exception {
    wiring.addTo(starter);

    assertThat(InProcess.unwrapped(run(2, "glomers check 1"))).contains(wiring.message());
    assertThat(run(1, "./mvnw -q package -Dquickly"))
        .containsAnyOf("quarkus-maven-plugin", "Failed to start quarkus");
  }

  @Test
  @Tag("long")
  void beanWithAThreadPassesAsRealProcesses() throws Exception {
    starter.writeEcho("", "CompletableFuture.runAsync(() -> {}).join();");

    assertThat(run(0, "glomers check 1")).contains("using real processes", "ran as real processes");
  }

  @Test
  @Tag("long")
  void wiringThatCheckAcceptsIsAcceptedByQuarkusTooAndTheBuildStaysCurrentUntilASave()
      throws Exception {
    starter.write("Extra", RefusedWiring.ACCEPTED_LOOKALIKES);
    starter.writeEcho("", "");
    assertThat(run(0, "glomers check 1")).contains("1-echo passed");
    assertThat(run(0, "./mvnw package -Dquickly")).contains("BUILD SUCCESS");

    Path jar = starter.root().resolve("target/quarkus-app/quarkus-run.jar");
    FileTime builtAt = Files.getLastModifiedTime(jar);
    run(0, "glomers test 1 --time-limit 1");
    assertThat(Files.getLastModifiedTime(jar)).isEqualTo(builtAt);

    // A save during the build is older than the build's results.
    starter.writeEcho("", "request = new EchoBody(Json.NULL);");
    Files.setLastModifiedTime(starter.sourceOf("EchoNode"), FileTime.fromMillis(0));
    assertThat(run(1, "glomers test 1 --time-limit 1 --shrink 0s")).contains("wrong-echo");

    // A native build that fails has deleted this directory.
    Directories.deleteTree(jar.getParent());
    assertThat(run(1, "glomers test 1 --time-limit 1 --shrink 0s")).contains("wrong-echo");
  }

  static List<Path> releasedProjects() {
    return Released.samples("*/projects/quarkus");
  }

  /**
   * A sample has solved only part 1. It lacks its copy of the library, which is a build's output.
   */
  @ParameterizedTest
  @MethodSource("releasedProjects")
  void projectOfAReleaseKeepsItsVerdicts(Path sample) throws Exception {
    Released.copy(sample, directory);

    run(0, "cd ../quarkus; glomers check 1");
    run(1, "cd ../quarkus; glomers check 2");
  }

  @ParameterizedTest
  @MethodSource("releasedProjects")
  @Tag("long")
  void projectOfAReleaseBuildsAndRunsAfterAnUpgrade(Path sample) throws Exception {
    Released.copy(sample, directory);

    run(0, "cp -R mvnw .mvn ../quarkus; cd ../quarkus; glomers init quarkus --upgrade");
    run(0, "cd ../quarkus; ./mvnw -q package; glomers test 1 --time-limit 1");
  }

  @Test
  @Tag("long")
  void upgradeReplacesTheLibraryAndNothingElse() throws Exception {
    String pom = Files.readString(starter.project().pom());
    Files.writeString(
        starter.project().pom(), pom.replace(libraryVersion(), "1.0-1b6999d-00000000"));
    assertThat(run(1, "glomers check 1")).contains("glomers init quarkus --upgrade");

    assertThat(run(0, "glomers init quarkus --upgrade")).contains("changelog.md");

    assertThat(starter.project().pom()).hasContent(pom);
  }

  /** A native executable has the XML parser's messages only if its build includes them. */
  @Test
  @Tag("long")
  void upgradeNamesTheLineOfAMalformedPom() throws Exception {
    starter.replaceIn("pom.xml", "</project>", "<dependencies></project>");
    assertThat(run(2, "glomers init quarkus --upgrade"))
        .containsPattern("pom.xml:\\d+: .*\"dependencies\"")
        .doesNotContain("Exception");
  }
}
