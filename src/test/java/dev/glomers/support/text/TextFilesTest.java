package dev.glomers.support.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.glomers.support.files.FileSnapshot;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextFilesTest {
  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void byteOrderMarkSelectsTheEncodingOfATextOfAnyLength(Charset charset, @TempDir Path directory)
      throws IOException {
    for (int length = 0; length < 20; length++) {
      String text = "é".repeat(length);
      Path file = Files.writeString(directory.resolve("text"), "\ufeff" + text, charset);
      assertThat(FileSnapshot.readStart(file)).isEqualTo(text);
      assertThat(countCharacters(Files.readAllBytes(file))).isEqualTo(length);
    }
  }

  @Test
  void nulIsRejectedWithItsLineNumber() {
    assertThatIOException()
        .isThrownBy(() -> countCharacters(new byte[] {'a', '\n', 'b', 0, 'c'}))
        .withMessageContainingAll("line 2", "NUL", "UTF-8");
  }

  @Test
  void logMayEndWithTheZerosOfACrash() throws IOException {
    assertThat(countCharacters(new byte[] {'a', '\n', 0, 0})).isEqualTo(4);
  }

  @Test
  @Tag("long")
  void overlongLineIsRejectedWithItsLineNumberAndTheLimit() throws IOException {
    // The text has three lines: an empty line, a line of the maximum length, and one character.
    byte[] text = new byte[TextFiles.MAX_LINE_LENGTH + 3];
    Arrays.fill(text, (byte) 'x');
    text[0] = '\n';
    text[text.length - 2] = '\n';
    assertThat(countCharacters(text)).isEqualTo(text.length);

    // Removing the second line break makes line 2 longer than the maximum.
    text[text.length - 2] = 'x';
    assertThatIOException()
        .isThrownBy(() -> countCharacters(text))
        .withMessageContainingAll("line 2", "67108864");
  }

  private static long countCharacters(byte[] text) throws IOException {
    return TextFiles.open(new ByteArrayInputStream(text), "text").transferTo(Writer.nullWriter());
  }
}
