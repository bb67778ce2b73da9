package dev.glomers.support.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.Writer;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TextFilesTest {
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
    return TextFiles.open(new ByteArrayInputStream(text)).transferTo(Writer.nullWriter());
  }
}
