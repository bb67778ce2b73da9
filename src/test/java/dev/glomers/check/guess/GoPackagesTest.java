package dev.glomers.check.guess;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which Go files count as programs. */
class GoPackagesTest {
  private static final String MAIN = "package main\nfunc main() {}";
  private static final String HELPER = "package main\nconst name = 1";
  private static final String IGNORED_MAIN = "//go:build ignore\n\n" + MAIN;

  @TempDir Path directory;

  private Path write(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text);
  }

  private static List<Path> programsAmong(Path... files) {
    return new GoPackages(List.of(files)).programs();
  }

  private void assertIsProgram(String text) throws IOException {
    assertThat(programsAmong(write("main.go", text))).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "package main\nfunc main () {}",
        "    package main\n    func main() {}",
        "package\tmain\nfunc\n  main(\n) {}",
        "package main; func main() {}",
        "/* Echo */ package main\nfunc/* entry */main(/* nothing */) {}",
        "\uFEFFpackage main // Echo\r\n\tfunc main() {}\r\n"
      })
  void mainIsFoundWithAnySpacing(String text) throws IOException {
    assertIsProgram(text);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "package main\n/*\nfunc main() {}\n*/",
        "package main\n/*\n  func main() {}\n*/",
        "package main\n// func main() {}",
        "package main\ntype body struct { Echo any `json:\"echo\" }\n// func main() {}",
        "package main\nconst sample = `\nfunc main() {}\n`",
        "package main\nconst sample = \"\\\" func main() {}\"",
        "package main\nfunc (s server) main() {}\nfunc mainLoop() {}",
        "/*\npackage main\n*/\npackage library\nfunc main() {}"
      })
  void textThatOnlyResemblesMainIsNoProgram(String text) throws IOException {
    assertThat(programsAmong(write("names.go", text))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "// The logs are in store/*, and don't need a `.\n",
        "/* See https://fly.io. */",
        "const logs, site = \"store/*\", \"https://fly.io\";",
        "const quote = '\"';",
        "const apostrophe = '\\'';",
        "const separator = \"\\\\\";",
        "const separator = `\\`;"
      })
  void delimiterInsideACommentOrALiteralDoesNotHideMain(String code) throws IOException {
    assertIsProgram("package main\n" + code + "func main() { print(\"a\", 'b', `c`) } /* ` */");
  }

  @Test
  void longCommentsAndStringsDoNotOverflowTheStack() throws IOException {
    assertIsProgram(
        "package main\n/*%1$s*/ const a, b = \"%1$s\", `%1$s`\nfunc main() {}"
            .formatted("x\\n".repeat(50_000)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"type body struct { Echo any `json:\"echo\" }", "const a = \"b", "/* a"})
  void programWithAMissingDelimiterIsLeftToTheCompiler(String typo) throws IOException {
    assertIsProgram("package main\n" + typo + "\nfunc main() { print(\"a\", `{}`) }");
  }

  @Test
  void twoTagsThatLackABackquoteDoNotHideMain() throws IOException {
    assertIsProgram(
        """
        package main
        type request struct { Echo any `json:"echo" }
        func main() {}
        type reply struct { Echo any `json:"echo" }
        """);
  }

  @Test
  void severalMainFunctionsInADirectoryAreSeparatePrograms() throws IOException {
    Path echo = write("echo.go", "package main\nfunc main() {}");
    Path counter = write("counter.go", "package main\nfunc main () {}");

    assertThat(programsAmong(echo, counter)).containsExactly(echo, counter);
  }

  /** If the truncated string were taken for code, each quote in it would start a slow search. */
  @Test
  void stringThatIsTooLongToReadWholeIsStillAString() throws IOException {
    String text =
        "package main\nconst sample = \"func main() {}%s\"".formatted("x".repeat(2 << 20));

    assertThat(programsAmong(write("samples.go", text))).isEmpty();
  }

  @Test
  void fileWhoseNameBeginsWithAnUnderscoreIsSkipped() throws IOException {
    assertThat(programsAmong(writePackageAnd(write("_first.go", MAIN)))).containsExactly(directory);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "//go:build ignore\n\n",
        "//go:build ignore\n// +build ignore\n\n",
        "\uFEFF//go:build ignore\r\n\r\n",
        "  //go:build  ignore \n",
        "// Copyright\n\n/* A license\n of two lines */\n//go:build ignore\n\n"
      })
  void ignoredMainFileIsAProgramBesideThePackage(String header) throws IOException {
    Path generator = write("generate.go", header + MAIN);

    assertThat(programsAmong(writePackageAnd(generator))).containsExactly(directory, generator);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "//go:build !ignore\n\n" + MAIN,
        "//go:build ignore || linux\n\n" + MAIN,
        "/*\n//go:build ignore\n*/\n" + MAIN,
        MAIN + "\nconst header = `\n//go:build ignore\n`"
      })
  void textThatOnlyResemblesTheConstraintIgnoresNoFile(String text) throws IOException {
    Path counter = write("counter.go", text);

    assertThat(programsAmong(writePackageAnd(counter)))
        .containsExactly(directory.resolve("main.go"), counter);
  }

  /** The package may be a tool, which must not count as a node because of the ignored file. */
  @Test
  void ignoredProgramIsNoFileOfThePackage() throws IOException {
    GoPackages packages = new GoPackages(List.of(writePackageAnd(write("echo.go", IGNORED_MAIN))));

    assertThat(packages.filesOf(directory))
        .containsExactly(directory.resolve("main.go"), directory.resolve("names.go"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "// The type of each reply ends in _ok.\npackage main",
        "/*\nThe reply has the\ntype echo_ok.\n*/\npackage main",
        "//go:build ignore\n\n" + HELPER,
        "//go:build tools\n\npackage main\nimport _ \"example.org/linter\""
      })
  void mainFileWithoutHelpersKeepsItsNameBesideAnIgnoredOne(String other) throws IOException {
    Path module = write("go.mod", "module example.org/node");
    Path echo = write("echo.go", MAIN);
    Path draft = write("echo_old.go", IGNORED_MAIN);

    assertThat(programsAmong(module, echo, draft, write("other.go", other)))
        .containsExactly(echo, draft);
  }

  @Test
  void mainFilesOutsideAModuleStaySeparatePrograms() throws IOException {
    Path echo = write("echo.go", MAIN);
    Path generator = write("generate.go", IGNORED_MAIN);

    assertThat(programsAmong(echo, generator, write("names.go", HELPER)))
        .containsExactly(echo, generator);
  }

  /** Writes a module with a main package of two files, and lists them with a further file. */
  private Path[] writePackageAnd(Path furtherFile) throws IOException {
    return new Path[] {
      write("go.mod", "module example.org/node"),
      write("main.go", MAIN),
      write("names.go", HELPER),
      furtherFile
    };
  }
}
