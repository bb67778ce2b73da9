package dev.glomers.session.project;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.Requires;
import dev.glomers.Tool;
import dev.glomers.guest.go.GoCompiler;
import dev.glomers.part.Parts;
import dev.glomers.session.beans.QuarkusStarter;
import dev.glomers.session.course.Course;
import dev.glomers.session.course.Lesson;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.text.TextResources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the writing of starters. The script {@code .ci/lint-starters} compiles their code. */
class StarterTest {
  @TempDir Path directory;

  @ParameterizedTest
  @EnumSource(names = "QUARKUS", mode = EnumSource.Mode.EXCLUDE)
  void starterHasAProgramForEveryPart(Starter starter) throws IOException {
    starter.writeTo(directory.resolve("my nodes"));

    ProjectFile file = ProjectFile.read(directory.resolve("my nodes"));
    for (Lesson lesson : Course.lessons()) {
      UserProgram program =
          file.settingsOf(Parts.find().get(lesson.number()).name())
              .orElseThrow()
              .program()
              .orElseThrow();
      // The scripts must be executable, and a directory always is.
      assertThat(program.path()).isExecutable();
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"JAVA", "RUST"})
  void starterWhoseProgramsHaveNoPathNamesTheFileToEdit(Starter starter) throws IOException {
    starter.writeTo(directory);

    ProjectFile file = ProjectFile.read(directory);
    for (Lesson lesson : Course.lessons()) {
      String part = Parts.find().get(lesson.number()).name();
      assertThat(file.settingsOf(part).orElseThrow().source().orElseThrow()).isRegularFile();
    }
  }

  @Test
  void javaStarterHasTheMavenWrapper() throws IOException {
    Starter.JAVA.writeTo(directory);

    assertThat(directory.resolve("mvnw")).isExecutable().hasSameTextualContentAs(Path.of("mvnw"));
  }

  @Test
  @Requires(Tool.GO)
  void goStarterHasTheLanguageVersionOfTheInstalledGo() throws IOException {
    Starter.GO.writeTo(directory);

    assertThat(Files.readAllLines(directory.resolve("go.mod")))
        .contains(GoCompiler.findGoDirective().orElseThrow());
  }

  /**
   * A project keeps the template's version if Go is not installed yet. Before Go 1.22, all
   * iterations of a loop share one variable, so goroutines that a loop over the peers starts may
   * all send to the last peer.
   */
  @Test
  void goTemplateGivesEachIterationOfALoopItsOwnVariable() {
    assertThat(readTemplate("go/go.mod").lines()).contains("go 1.22");
  }

  /** Unlike the {@code cas} of the other starters, that of a bean creates no key. */
  @ParameterizedTest
  @ValueSource(strings = {"CounterNode", "KafkaNode"})
  void beanWithAStoreSaysHowToCreateAKeyAndToRecognizeAConflict(String bean) throws IOException {
    assertThat(QuarkusStarter.writeTo(directory).sourceOf(bean))
        .content()
        .contains("casOrCreate", "RpcException.from(failure).is(ErrorCode.PRECONDITION_FAILED)");
  }

  @Test
  void beanForTransactionsHasAClockThatNodesCanCompare() throws IOException {
    assertThat(QuarkusStarter.writeTo(directory).sourceOf("TxnNode"))
        .content()
        .contains("@Inject Scheduler scheduler;", "wallClock()");
  }

  @ParameterizedTest
  @ValueSource(strings = {"CounterNode", "TxnNode"})
  void beanImportsTheTypesOfItsClocks(String bean) throws IOException {
    assertThat(QuarkusStarter.writeTo(directory).sourceOf(bean))
        .content()
        .contains("import java.time.*;");
  }

  @ParameterizedTest
  @CsvSource({
    "go/cmd/broadcast/main.go, Release the lock before node.SyncRPC",
    "rust/src/bin/broadcast.rs, Drop the Mutex's guard before node.rpc",
    "java/src/main/java/glomers/Broadcast.java, Release the lock before node.rpc"
  })
  void starterWithThreadsWarnsOfALockThatIsHeldDuringACall(String file, String warning) {
    assertThat(readTemplate(file)).contains(warning);
  }

  @ParameterizedTest
  @ValueSource(strings = {"rust/src/bin/txn.rs", "java/src/main/java/glomers/Txn.java"})
  void starterWithAThreadForEachHandlerSaysWhereLongWaitsBelong(String file) {
    assertThat(readTemplate(file)).containsSubsequence("keeps its thread", ".every");
  }

  /** Maelstrom rejects IDs that are JSON objects, or that have different types. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "go/cmd/unique-ids/main.go",
        "rust/src/bin/unique-ids.rs",
        "java/src/main/java/glomers/UniqueIds.java",
        "python/unique_ids.py"
      })
  void starterAsksForAnIdThatIsAString(String file) {
    assertThat(readTemplate(file)).contains("\"id\", a string");
  }

  private static String readTemplate(String file) {
    return TextResources.read("/dev/glomers/starters/" + file);
  }

  @Test
  void nothingIsWrittenIfAFileExists() throws IOException {
    Path mine = Files.writeString(directory.resolve("go.mod"), "mine");

    assertThatThrownBy(() -> Starter.GO.writeTo(directory)).hasMessageContaining("go.mod");
    assertThat(directory.toFile().list()).containsExactly("go.mod");
    assertThat(mine).hasContent("mine");
  }

  @ParameterizedTest
  @EnumSource(Starter.class)
  void gitIgnoresTheFileWithSecrets(Starter starter) throws IOException {
    starter.writeTo(directory);

    assertThat(Files.readAllLines(directory.resolve(".gitignore"))).contains(".env");
  }

  @Test
  void existingGitignoreIsKept() throws IOException {
    Path mine = Files.writeString(directory.resolve(".gitignore"), "mine");

    assertThat(Starter.GO.writeTo(directory)).contains("go.mod").doesNotContain(".gitignore");
    assertThat(mine).hasContent("mine");
  }
}
