package dev.glomers.check.selection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.Suite;
import dev.glomers.check.ladder.FindingFiles;
import dev.glomers.check.ladder.LadderClimb;
import dev.glomers.check.ladder.PartResult;
import dev.glomers.check.ladder.PartTester;
import dev.glomers.check.report.ProjectChanges;
import dev.glomers.check.report.SaveWatcher;
import dev.glomers.output.report.FailureReport;
import dev.glomers.part.Part;
import dev.glomers.session.WorkloadDetector.Reactions;
import dev.glomers.session.beans.QuarkusStarter;
import dev.glomers.session.nodes.NodesUnderTest;
import dev.glomers.session.project.CacheDirectory;
import dev.glomers.spec.TestSpec;
import dev.glomers.support.error.BuildFailure;
import dev.glomers.support.index.StartMode;
import dev.glomers.sweep.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks Quarkus projects in this process, with the real compiler and the real simulator. */
class BeanCheckTest {
  private static final String WRONG_REPLY = "request = new EchoBody(Json.NULL);";

  @TempDir Path directory;
  private QuarkusStarter starter;
  private FakeMachine listener;
  private Runnable duringTest = () -> {};

  @BeforeEach
  void writeStarter() throws IOException {
    starter = QuarkusStarter.writeTo(directory);
    listener = new FakeMachine(directory);
    for (String name : List.of("UniqueIds", "Broadcast", "Counter", "Kafka", "Txn")) {
      Files.delete(starter.sourceOf(name + "Node"));
    }
    Files.writeString(
        directory.resolve("src/main/resources/application.properties"),
        "%1-echo.glomers.challenge=my-echo\n");
  }

  /** Runs a plain {@code glomers check}, and returns the status of the project's only part. */
  private PartStatus check(Map<String, String> properties) throws IOException {
    PartTester ladder =
        LadderClimb.tester(
            new FindingFiles(Optional.of(CacheDirectory.ofProject(directory))), Duration.ZERO);
    PartTester tester =
        new PartTester() {
          @Override
          public PartResult test(TestSpec spec, Part part, NodesUnderTest nodes)
              throws IOException {
            duringTest.run();
            return ladder.test(spec, part, nodes);
          }

          @Override
          public Reactions probe(NodesUnderTest nodes, List<Part> parts) {
            throw new AssertionError("the configuration selects the beans");
          }
        };
    TestSpec spec = TestSpec.of("all").properties(properties).build();
    CheckOutcome outcome =
        new BeanCheck(
                starter.project(), spec, /* namesParts= */ false, List.of(), StartMode.current())
            .run(/* rerun= */ false, tester, listener);
    return ((CheckResult) outcome).answers().get(0);
  }

  private PartResult check() throws IOException {
    return check(Map.of()).result();
  }

  @Test
  void failureOfATimerMakesAPassWeakAndAppearsOnceWithItsCountAndLine() throws IOException {
    starter.writeEcho(
        "@Inject Scheduler scheduler;",
        "scheduler.after(java.time.Duration.ZERO, () -> List.of().get(request.hashCode()));");

    PartResult.Passed pass = (PartResult.Passed) check();

    assertThat(pass.isWeak()).isTrue();
    assertThat(pass.caveats())
        .singleElement()
        .asString()
        .containsPattern("failed [\\d,]+ times")
        .contains(QuarkusStarter.LINE_OF_STATEMENTS);
  }

  @Test
  void partWithoutAWorkloadIsSkipped() throws IOException {
    starter.writeEcho("", "");
    starter.addProperties("%locks.glomers.challenge=my-echo");

    assertThat(check().verdict()).isEqualTo(Verdict.PASSED);
  }

  @Test
  void refusalOnPurposeIsNoFailureOfAHandler() throws IOException {
    starter.writeEcho(
        "", "if (request != null) throw new RpcException(ErrorCode.MALFORMED_REQUEST, \"no\");");

    assertThat(((PartResult.Failed) check()).exceptions()).isEmpty();
  }

  @Test
  void failureThatNoSeedRepeatsHasItsMessagesAndItsCauseButNoCommand() throws IOException {
    starter.writeEcho("", "request = new EchoBody(Json.of(new Random().nextLong()));");

    FailureReport report = check().finding().orElseThrow().report();

    assertThat(report.explanation().rows()).isNotEmpty();
    assertThat(report.explanation().headline().details())
        .singleElement()
        .asString()
        .contains("new Random()", QuarkusStarter.LINE_OF_STATEMENTS, "Scheduler.random");
    assertThat(report.replayCommand()).isEmpty();
  }

  @Test
  void passIsForgottenWhenTheEnvFileChangesAPropertyThatTheBeanLooksUp() throws IOException {
    starter.writeEcho(
        "@Inject org.eclipse.microprofile.config.Config config;",
        "if (config.getOptionalValue(\"wrong\", Boolean.class).orElse(false)) " + WRONG_REPLY);
    assertThat(check().verdict()).isEqualTo(Verdict.PASSED);

    Files.writeString(directory.resolve(".env"), "WRONG=true\n");

    assertThat(check().verdict()).isEqualTo(Verdict.FAILED);
    assertThat(listener.notices).singleElement().asString().contains("1-echo again", "./.env");
  }

  @Test
  void passIsForgottenWhenAClassInTheFileOfAnotherChallengeChanges() throws IOException {
    String other =
        """
        package org.acme;
        import dev.glomers.runtime.*;
        @jakarta.inject.Singleton @jakarta.inject.Named("other")
        public class Other implements Challenge {
          public void start(Cluster cluster, Handlers on) {}
        }
        class Flag { static boolean isSet() { return %s; } }
        """;
    starter.writeEcho("", "if (Flag.isSet()) " + WRONG_REPLY);
    Files.writeString(starter.sourceOf("Other"), other.formatted(false));
    assertThat(check().verdict()).isEqualTo(Verdict.PASSED);

    Files.writeString(starter.sourceOf("Other"), other.formatted(true));

    assertThat(check().verdict()).isEqualTo(Verdict.FAILED);
  }

  @Test
  void saveOfTheEnvFileWakesTheWatcher() throws IOException {
    ProjectChanges changes = SaveWatcher.ofBeans(directory);

    Files.writeString(directory.resolve(".env"), "WRONG=true\n");

    assertThat(changes.findChange().orElseThrow()).hasFileName(".env");
  }

  @Test
  void correctBeanWithRandomUuidsPassesWithoutARemark() throws IOException {
    starter.writeEcho("", "UUID.randomUUID();");

    assertThat(((PartResult.Passed) check()).caveats()).isEmpty();
    assertThat(listener.notices).isEmpty();
  }

  /** The state of a project that a learner keeps breaking and repairing. */
  private final class Project {
    boolean hasWrongBean;
    boolean hasWrongHelper;
    boolean hasWrongConfig;
    boolean hasSyntaxError;

    void change(Random random) {
      switch (random.nextInt(6)) {
        case 0 -> hasWrongBean = !hasWrongBean;
        case 1 -> hasWrongHelper = !hasWrongHelper;
        case 2 -> hasWrongConfig = !hasWrongConfig;
        case 3 -> hasSyntaxError = !hasSyntaxError;
        default -> {
          hasWrongBean = false;
          hasWrongHelper = false;
          hasWrongConfig = false;
          hasSyntaxError = false;
        }
      }
      assertThat(this).satisfies(Project::save);
    }

    /** The helper is behind an interface, has a name, and lies in a package named latest. */
    void save() throws IOException {
      starter.writeEcho(
          "@Inject java.util.function.BooleanSupplier helper; @ConfigProperty(name = \"wrong\") boolean wrong;",
          "if (%s || wrong || helper.getAsBoolean()) %s %s"
              .formatted(hasWrongBean, WRONG_REPLY, hasSyntaxError ? "(" : ""));
      listener.write(
          "src/main/java/org/acme/latest/Helper.java",
          """
          package org.acme.latest;
          @jakarta.inject.Singleton @jakarta.inject.Named("helper")
          public class Helper implements java.util.function.BooleanSupplier {
            public boolean getAsBoolean() { return %s; }
          }
          """
              .formatted(hasWrongHelper));
      listener.write("config/application.properties", "wrong=" + hasWrongConfig);
    }

    Verdict verdict(boolean isWrongByOption) {
      return hasWrongBean || hasWrongHelper || hasWrongConfig || isWrongByOption
          ? Verdict.FAILED
          : Verdict.PASSED;
    }
  }

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Suite.seeds(10));
  }

  /**
   * The expected verdict follows from the edits, so two failing checks cannot satisfy this test.
   */
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void plainCheckAlwaysJudgesTheProjectAsItIs(long seed) throws IOException {
    Random random = new Random(seed);
    Project project = new Project();
    project.save();
    check();
    assertThat(check(Map.of()).origin())
        .as("an unchanged pass")
        .isEqualTo(PartStatus.Origin.UNCHANGED);

    for (int step = 0; step < Suite.choose(12, 30); step++) {
      project.change(random);
      boolean isWrongByOption = random.nextInt(6) == 0;
      Map<String, String> properties = isWrongByOption ? Map.of("wrong", "true") : Map.of();
      if (project.hasSyntaxError) {
        assertThatThrownBy(() -> check(properties)).isInstanceOf(BuildFailure.class);
      } else if (random.nextInt(4) == 0) {
        duringTest = () -> project.change(random);
        check(properties);
        duringTest = () -> {};
      } else {
        assertThat(check(properties).result().verdict())
            .as("step %d", step)
            .isEqualTo(project.verdict(isWrongByOption));
      }
    }
  }
}
