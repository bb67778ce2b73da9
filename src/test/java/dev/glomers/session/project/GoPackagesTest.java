package dev.glomers.session.project;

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
}
