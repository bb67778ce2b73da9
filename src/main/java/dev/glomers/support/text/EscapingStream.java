package dev.glomers.support.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;

/**
 * Passes on text in UTF-8 with its {@link ControlCharacters} escaped. Malformed bytes become
 * U+FFFD.
 */
public final class EscapingStream extends OutputStream {
  private final OutputStream target;
  private final CharsetDecoder decoder =
      UTF_8.newDecoder().onMalformedInput(CodingErrorAction.REPLACE);

  /** The first bytes of a character whose remaining bytes have not been written yet. */
  private ByteBuffer incomplete = ByteBuffer.allocate(0);

  public EscapingStream(OutputStream target) {
    this.target = target;
  }

  @Override
  public void write(int oneByte) throws IOException {
    write(new byte[] {(byte) oneByte}, 0, 1);
  }

  @Override
  public synchronized void write(byte[] bytes, int offset, int length) throws IOException {
    ByteBuffer input = ByteBuffer.allocate(incomplete.remaining() + length);
    input.put(incomplete).put(bytes, offset, length).flip();
    CharBuffer text = CharBuffer.allocate(input.remaining());
    decoder.decode(input, text, /* endOfInput= */ false);
    incomplete = input;
    target.write(ControlCharacters.escape(text.flip().toString()).getBytes(UTF_8));
  }

  @Override
  public void flush() throws IOException {
    target.flush();
  }
}
