package dev.glomers.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.glomers.Released;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import jakarta.inject.Named;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compiles and runs Java code that was written for earlier releases. */
@Tag("slow") // Continuous testing skips this tag. Its JVM lacks the usual class path.
class ReleasedProgramsTest {
  private static final OfficialTest UNIQUE_IDS =
      OfficialTest.of("unique-ids").nodeCount(2).timeLimit(1).rate(20).build();

  @TempDir Path classes;

  static List<Path> programs() {
    return Released.samples("*/UserProgram.java");
  }

  @ParameterizedTest
  @MethodSource("programs")
  void programStillRuns(Path source) throws Exception {
    try (URLClassLoader loader = compile(source)) {
      Runnable program = (Runnable) loader.loadClass("UserProgram").getConstructor().newInstance();
      assertThatCode(program::run).doesNotThrowAnyException();
    }
  }

  static List<Path> challenges() {
    return Released.samples("*/UserChallenges.java");
  }

  /** Each nested class is a bean, and each named bean solves the unique-ids workload. */
  @ParameterizedTest
  @MethodSource("challenges")
  void challengesThatAPartNamesAreStillValid(Path source) throws Exception {
    try (URLClassLoader loader = compile(source)) {
      List<Class<?>> beans = List.of(loader.loadClass("UserChallenges").getDeclaredClasses());
      Stream<String> names =
          beans.stream()
              .filter(bean -> bean.isAnnotationPresent(Named.class))
              .map(bean -> bean.getAnnotation(Named.class).value());
      assertThat(names)
          .isNotEmpty()
          .allSatisfy(name -> assertThat(run(name, beans).anomalies()).as(name).isEmpty());
    }
  }

  private static Run run(String challenge, List<Class<?>> beans) {
    Part part = Parts.find().get("2-unique-ids").with(Map.of("glomers.challenge", challenge));
    return Simulation.of(UNIQUE_IDS, Wiring.nodeFactory(part, beans)).run(1);
  }

  private URLClassLoader compile(Path source) throws IOException {
    String classPath = System.getProperty("java.class.path");
    String[] arguments = {"-proc:none", "-cp", classPath, "-d", "" + classes, "" + source};
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    int status = ToolProvider.getSystemJavaCompiler().run(null, null, errors, arguments);
    assertThat(status).as(errors.toString(Charset.defaultCharset())).isZero();
    return new URLClassLoader(new URL[] {classes.toUri().toURL()}, getClass().getClassLoader());
  }
}
