package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.cli.Shell.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests that a clone gives no verdict about beans whose source has changed since its build. */
class EditedCloneIT extends LauncherFixture {
  private static final String ECHO_SOURCE = "src/main/java/dev/glomers/challenge/Echo.java";

  private Path clone;

  /** The copy gives every file another time, as a checkout does. */
  @BeforeEach
  void copyClone() throws Exception {
    clone = copyBuild("clone").getParent();
    String sources = TARGET.resolve("quarkus-app/sources/src").toString();
    new Shell(workDirectory, Map.of()).output("cp", "-R", sources, clone.toString());
  }

  private Result runGlomers(String arguments) throws Exception {
    return run(Shell.SHORT_LIVED_JVMS, "", ("clone/target/glomers " + arguments).split(" "));
  }

  private void assertRefuses(String arguments, String changedFile) throws Exception {
    Result result = runGlomers(arguments);
    assertThat(InProcess.unwrapped(result.out() + result.err()))
        .as(arguments)
        .contains(changedFile + " has changed", "./mvnw package -Dquickly");
    assertThat(result.status()).as(arguments).isEqualTo(2);
  }

  private void append(String file, String text) throws IOException {
    Files.writeString(
        clone.resolve(file), text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  @Test
  void newTimesBackupsAndConfigurationNeedNoBuild() throws Exception {
    append(ECHO_SOURCE + "~", "backup");
    append("config/application.properties", "# edited\n");

    Result result = runGlomers("simulate 1");

    assertThat(result.status()).as(result.err()).isZero();
  }

  @Test
  @Tag("long")
  void checkTestsTheBeanOfANewPartButNeverOurSolutionOfTheCourse() throws Exception {
    append(
        "config/application-7-new.properties",
        "glomers.challenge=echo\nglomers.part.workload=echo\nglomers.part.time-limit=2\n");
    Shell shell = new Shell(clone, Shell.SHORT_LIVED_JVMS);

    assertThat(shell.output("target/glomers", "check", "7-new")).containsPattern("7-new +passed");
    assertThat(shell.run("", "target/glomers", "check", "1").err()).contains("found no node");
  }

  @Test
  @Tag("long")
  void editStopsTheCommandsThatTestBeansButNotANode() throws Exception {
    append(ECHO_SOURCE, "// edited\n");
    Files.setLastModifiedTime(clone.resolve(ECHO_SOURCE), FileTime.fromMillis(0));

    assertRefuses("simulate 1", ECHO_SOURCE);
    assertRefuses("test 1", ECHO_SOURCE);
    assertRefuses("watch 1", ECHO_SOURCE);
    assertRefuses("check 1 --solution textbook", ECHO_SOURCE);
    assertEchoesQuietly(run(Map.of(), INIT + ECHO, "clone/target/nodes/1-echo"));
  }

  @Test
  void deletedOrAddedSourceIsAnEdit() throws Exception {
    Files.delete(clone.resolve(ECHO_SOURCE));
    assertRefuses("simulate 1", ECHO_SOURCE);

    append("src/main/java/Added.java", "class Added {}");
    assertRefuses("simulate 1", "Added.java");
  }
}
