package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.manual.ManualPage;
import dev.glomers.support.files.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Adds all files that the manual lists to a Quarkus starter, builds it, and runs the commands of
 * the pages that list them.
 */
@Tag("long")
class OwnProjectIT {
  private static final String VERSION = System.getProperty("build.version");

  /** A challenge whose wait no interrupt can end. */
  private static final String STUCK_BEAN =
      """
      package org.example;

      import dev.glomers.runtime.*;

      @jakarta.inject.Singleton
      @jakarta.inject.Named("stuck")
      public class Stuck implements Challenge {
        public void start(Cluster cluster, Handlers on) {
          new java.util.concurrent.CompletableFuture<Void>().join();
        }
      }
      """;

  /** A bean whose property has a default value, so that Quarkus itself checks it at startup. */
  private static final String TUNED_BEAN =
      """
      package org.example;

      import org.eclipse.microprofile.config.inject.ConfigProperty;

      @jakarta.inject.Singleton
      @io.quarkus.arc.Unremovable
      public class Tuned {
        @ConfigProperty(name = "tuned.delay", defaultValue = "1s")
        java.time.Duration delay;
      }
      """;

  /** Tests the removals of the manual's set, which its workload does not send. */
  private static final String SET_TEST =
      """
      package org.example;

      import static org.junit.jupiter.api.Assertions.assertEquals;
      import static org.junit.jupiter.api.Assertions.assertTrue;

      import dev.glomers.part.Parts;
      import dev.glomers.simulation.TestCluster;
      import dev.glomers.simulation.TestReply;
      import dev.glomers.simulation.Wiring;
      import java.time.Duration;
      import java.util.List;
      import org.junit.jupiter.api.Test;

      class GossipSetTest {
        @Test
        void acknowledgedElementSurvivesAKill() {
          var wiring = Wiring.of(Parts.find().get("gossip-set"), GossipSet.class);
          var cluster = new TestCluster<>(2, wiring);
          cluster.cut(0, 1); // Only n0 will have the items.
          TestReply added = cluster.request(0, new GossipSet.Add(7));
          cluster.request(0, new GossipSet.Add(8));
          cluster.request(0, new GossipSet.Remove(8));
          cluster.run(Duration.ofSeconds(1));
          assertTrue(added.isOk());

          cluster.node(0).kill();
          cluster.heal();
          cluster.node(0).start();
          cluster.run(Duration.ofSeconds(10));

          for (int node = 0; node < 2; node++) {
            TestReply read = cluster.request(node, new GossipSet.Read());
            cluster.run(Duration.ofSeconds(1));
            assertEquals(List.of(7L), read.body(GossipSet.ReadOk.class).value());
          }
        }
      }
      """;

  @TempDir Path project;
  @TempDir Path repository;

  @BeforeEach
  void initStarter() throws Exception {
    new Shell(project, Map.of()).output(Shell.glomersCommand("init", "quarkus", "."));
  }

  @Test
  void documentedProjectBuildsAndRunsInTheSimulatorAndAsProcesses() throws Exception {
    // The manual's application.properties replaces the starter's, and with it the unsolved parts.
    // The starter's own test needs one of those parts.
    Directories.deleteTree(project.resolve("src/test"));
    List<ManualPage> pages = ManualPage.all().stream().filter(ManualPage::listsFiles).toList();
    ManualReader reader = new ManualReader(project);
    for (ManualPage page : pages) {
      reader.saveListedFiles(page);
    }
    Files.writeString(project.resolve("src/main/java/org/example/Stuck.java"), STUCK_BEAN);
    Files.writeString(project.resolve("src/main/java/org/example/Tuned.java"), TUNED_BEAN);
    Files.writeString(project.resolve("src/test/java/org/example/GossipSetTest.java"), SET_TEST);

    runMaven("package");

    assertThat(project.resolve("target/surefire-reports/org.example.GossipSetTest.txt"))
        .content()
        .contains("Tests run: 1, Failures: 0, Errors: 0");
    assertThat(project.resolve("target/surefire-reports/org.example.RumorTest.txt"))
        .content()
        .contains("Tests run: 2, Failures: 0, Errors: 0");
    assertThat(project.resolve("target/surefire-reports/org.example.SumQuarkusTest.txt"))
        .content()
        .contains("Tests run: 1, Failures: 0, Errors: 0");
    assertThat(project.resolve("target/nodes/locks")).isExecutable();
    Shell shell = new Shell(project, Map.of());
    Shell.Result all = shell.run("", "target/glomers", "simulate", "all");
    assertThat(all.status()).as(all.err()).isZero();
    assertThat(all.out() + all.err())
        .contains("8-sum", "rumor", "gossip-set", "skipping locks")
        .doesNotContain("not checked");
    Shell.Result withoutProperty = shell.run("", "target/glomers", "hello");
    assertThat(withoutProperty.err()).contains("hello.name is not set").hasLineCount(1);
    assertThat(withoutProperty.status()).isEqualTo(2);
    for (ManualPage page : pages) {
      reader.runCommands(page);
    }
    assertThat(shell.output(Shell.glomersCommand("simulate", "3a"))).contains("Glomers' own");
    assertEndsAtTheWait(shell);
    assertNodeQuotesAMalformedValue(shell);

    // Two parts show that check finds a project's own parts, and each further one takes seconds.
    Files.delete(project.resolve("config/application-gossip-set.properties"));
    assertThat(shell.output(Shell.glomersCommand("check")))
        .contains("8-sum passed", "rumor passed");
  }

  @Test
  void projectCanTakeTheLibraryFromTheLocalRepository() throws Exception {
    install("src/build/pom.xml", "glomers-parent", ".pom");
    install("pom.xml", "glomers", ".pom");
    install("target/glomers-" + VERSION + ".jar", "glomers", ".jar");
    Directories.deleteTree(project.resolve(".mvn/repository"));
    Path pom = project.resolve("pom.xml");
    Files.writeString(
        pom, Files.readString(pom).replaceFirst("<version>[^<]*", "<version>" + VERSION));

    runMaven("compile");

    assertThat(project.resolve("target/classes/org/acme/EchoNode.class")).exists();
  }

  private void runMaven(String phase) throws Exception {
    new Shell(project, Shell.SHORT_LIVED_JVMS)
        .output(
            System.getProperty("build.maven"),
            "--quiet",
            "--offline",
            // Write only to the temporary repository, and read dependencies from the real one.
            "-Dmaven.repo.local=" + repository,
            "-Dmaven.repo.local.tail=" + System.getProperty("build.repository"),
            phase);
  }

  private static void assertNodeQuotesAMalformedValue(Shell shell) throws Exception {
    Shell.Result node = shell.run("", "target/nodes/8-sum", "-Dtuned.delay=fast");
    assertThat(node.err()).contains("tuned.delay: cannot read \"fast\": write ").hasLineCount(1);
    assertThat(node.status()).isEqualTo(2);
  }

  private static void assertEndsAtTheWait(Shell shell) throws Exception {
    String parts = Path.of("config").toAbsolutePath().toString();
    Shell.Result stuck =
        shell.run("", "target/glomers", "simulate", "1", "--solution", "stuck", "--parts", parts);
    assertThat(stuck.err()).contains("Stuck.java:", "cannot continue");
    assertThat(stuck.status()).isEqualTo(1);
  }

  /** Copies a build artifact into the temporary Maven repository, as {@code mvn install} would. */
  private void install(String file, String artifact, String extension) throws IOException {
    Path directory =
        Files.createDirectories(repository.resolve(Path.of("dev/glomers", artifact, VERSION)));
    Files.copy(Path.of(file), directory.resolve(artifact + "-" + VERSION + extension));
  }
}
