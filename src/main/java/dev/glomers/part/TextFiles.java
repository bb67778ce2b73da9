package dev.glomers.part;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PushbackInputStream;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Reads text as people save it: in UTF-8 or, as Windows PowerShell writes it, in UTF-16, with or
 * without a byte-order mark. Other bytes, as in a comment in Latin-1, are replaced.
 *
 * <p>A reader throws an {@link IOException} at a line of more than {@link #MAX_LINE_LENGTH}
 * characters, before that line can exhaust the memory.
 */
public final class TextFiles {
  static final int MAX_LINE_LENGTH = 64 << 20;

  private TextFiles() {}

  /** The message of an exception names the file and the cause. */
  public static Reader open(Path file) throws IOException {
    return open(new FileInputStream(file.toFile()), file.toString());
  }

  public static Reader open(InputStream bytes) throws IOException {
    return open(bytes, "the input");
  }

  private static Reader open(InputStream bytes, String name) throws IOException {
    PushbackInputStream in = new PushbackInputStream(bytes, 3);
    byte[] first = in.readNBytes(3);
    String start = new String(first, StandardCharsets.ISO_8859_1);
    if (!start.equals("\u00ef\u00bb\u00bf")) {
      in.unread(first);
    }
    return new LineLimitedReader(new InputStreamReader(in, charset(start)), name);
  }

  private static Charset charset(String start) {
    if (start.startsWith("\u00ff\u00fe") || start.startsWith("\u00fe\u00ff")) {
      return StandardCharsets.UTF_16;
    }
    // All our formats begin with an ASCII character, half of which is zero in UTF-16.
    return switch (start.indexOf(0)) {
      case 0 -> StandardCharsets.UTF_16BE;
      case 1 -> StandardCharsets.UTF_16LE;
      default -> StandardCharsets.UTF_8;
    };
  }

  private static final class LineLimitedReader extends Reader {
    private final Reader in;
    private final String name;
    private long lineNumber = 1;
    private int lineLength;

    LineLimitedReader(Reader in, String name) {
      this.in = in;
      this.name = name;
    }

    @Override
    public int read(char[] buffer, int offset, int length) throws IOException {
      int count = in.read(buffer, offset, length);
      for (int i = offset; i < offset + count; i++) {
        if (buffer[i] == '\n') {
          lineNumber++;
          lineLength = 0;
        } else if (++lineLength > MAX_LINE_LENGTH) {
          throw new IOException(
              "%s: line %d is longer than the limit of %d characters"
                  .formatted(name, lineNumber, MAX_LINE_LENGTH));
        }
      }
      return count;
    }

    @Override
    public void close() throws IOException {
      in.close();
    }
  }
}
