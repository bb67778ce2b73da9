package dev.glomers.part;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.Writer;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class TextFilesTest {
  @Test
  void aLineBeyondTheLimitIsRefusedWithItsNumberAndTheLimit() throws IOException {
    // An empty line, a line of the greatest length, and a line of one character
    byte[] text = new byte[TextFiles.MAX_LINE_LENGTH + 3];
    Arrays.fill(text, (byte) 'x');
    text[0] = '\n';
    text[text.length - 2] = '\n';
    assertThat(read(text)).isEqualTo(text.length);

    text[text.length - 2] = 'x';
    assertThatIOException()
        .isThrownBy(() -> read(text))
        .withMessageContainingAll("line 2", "67108864");
  }

  private static long read(byte[] text) throws IOException {
    return TextFiles.open(new ByteArrayInputStream(text)).transferTo(Writer.nullWriter());
  }
}
