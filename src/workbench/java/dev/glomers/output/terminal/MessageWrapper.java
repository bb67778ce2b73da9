package dev.glomers.output.terminal;

import static dev.glomers.support.text.Notice.PREFIX;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;

/**
 * Wraps the errors and warnings on stderr, which all begin with {@code glomers:}. Many packages
 * print such messages, and none of them needs to know about terminals. All other text, such as the
 * logs of nodes and lines of JSON, passes unchanged.
 */
final class MessageWrapper extends OutputStream {
  private final OutputStream target;

  /** The start of a message whose line has not ended yet; {@code printf} writes several pieces. */
  private final ByteArrayOutputStream message = new ByteArrayOutputStream();

  MessageWrapper(OutputStream target) {
    this.target = target;
  }

  @Override
  public void write(int oneByte) throws IOException {
    write(new byte[] {(byte) oneByte}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    String start = new String(bytes, offset, Math.min(length, PREFIX.length()), UTF_8);
    if (message.size() == 0 && !start.equals(PREFIX)) {
      target.write(bytes, offset, length);
      return;
    }
    message.write(bytes, offset, length);
    if (length > 0 && bytes[offset + length - 1] == '\n') {
      target.write(wrap(message.toString(UTF_8)).getBytes(UTF_8));
      message.reset();
    }
  }

  @Override
  public void flush() throws IOException {
    target.flush();
  }

  /** Wraps the first line of a message under its prefix, and each further line on its own. */
  private String wrap(String text) {
    Layout layout = Layout.current();
    List<String> lines = text.substring(PREFIX.length()).lines().toList();
    List<String> wrapped = new ArrayList<>(layout.wrap(PREFIX, PREFIX.length(), lines.get(0)));
    lines.stream().skip(1).map(layout::item).forEach(wrapped::addAll);
    return String.join(System.lineSeparator(), wrapped) + System.lineSeparator();
  }
}
