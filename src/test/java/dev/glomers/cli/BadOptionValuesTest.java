package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.glomers.part.OfficialTest;
import dev.glomers.part.TestOption;
import dev.glomers.spec.NodesFile;
import dev.glomers.support.error.ErrorReport;
import dev.glomers.support.error.UserError;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a bad value of an option gets a sentence, and never a stack trace. */
class BadOptionValuesTest {
  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"a b,c", "", ",", "n1,n1", "-1", "NaN", "1e999", "99999999999", "\"x\""})
  void everyTestOptionAcceptsAValueOrExplainsWhyNot(String value) {
    for (TestOption<?> option : TestOption.ALL) {
      Throwable failure = catchThrowable(() -> OfficialTest.of("echo").read(option, value).build());

      if (failure != null) {
        assertThat(ErrorReport.userMessage(failure))
            .as("--%s: %s", option.name(), failure)
            .hasValueSatisfying(message -> assertThat(message).contains(option.name()));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE"})
  void nodesFileMayHaveCommentsQuotesAndTheEncodingsOfWindows(String charset) throws IOException {
    String text = "\ufeff# Our cluster\r\n\"n1\"\r\n\r\n 'n2' # the spare\r\nn3, n4,\r\nn5";
    Path file = Files.writeString(directory.resolve("nodes"), text, Charset.forName(charset));

    assertThat(NodesFile.read(file).names()).containsExactly("n1", "n2", "n3", "n4", "n5");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " ", "soon"})
  void errorForABadDurationShowsAnExample(String value) {
    assertThatThrownBy(() -> new TimeConverter().convert(value))
        .hasMessageContaining("expected a duration such as 90s");
  }

  @Test
  void errorForABadNameInANodesFileNamesTheLine() throws IOException {
    Path file = Files.writeString(directory.resolve("nodes"), "n1\n\nn2 n3\n");

    assertThatThrownBy(() -> NodesFile.read(file).names())
        .isInstanceOf(UserError.class)
        .hasMessageContaining(file + ", line 3: 'n2 n3'");
  }
}
