package dev.glomers.support.text;

import java.io.ByteArrayInputStream;
import java.io.CharConversionException;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.UUID;
import org.apache.commons.io.IOUtils;
import org.apache.commons.io.input.XmlStreamReader;

/**
 * Reads the text files that a user may have edited or redirected. A byte-order mark or an XML
 * declaration selects the encoding, and any other text is UTF-8. Malformed bytes, such as those of
 * a comment in Latin-1, become the Unicode replacement character.
 *
 * <p>All methods but {@link #decode} throw a {@link CharConversionException} at a NUL character
 * within the text, which reveals UTF-16 without a byte-order mark. They allow the zeros that a
 * crash can leave at the end of a log. They throw an {@link IOException} when a line exceeds {@link
 * #MAX_LINE_LENGTH} characters, so that a file without line breaks cannot exhaust the memory.
 */
public final class TextFiles {
  static final int MAX_LINE_LENGTH = 64 << 20;

  private TextFiles() {}

  /**
   * Opens a text file.
   *
   * @throws IOException if the file cannot be read; the message names the file and the cause
   */
  public static Reader open(Path file) throws IOException {
    return open(new FileInputStream(file.toFile()), file.toString());
  }

  /** Opens a stream of text, such as standard input. Blocks until its first bytes have arrived. */
  public static Reader open(InputStream bytes, String sourceName) throws IOException {
    return new CheckedReader(decoderOf(bytes), sourceName);
  }

  /** Returns the text of a file. */
  public static String read(Path file) throws IOException {
    return readAndClose(open(file));
  }

  /** Returns the text of a resource. */
  public static String read(URL resource, String sourceName) throws IOException {
    return readAndClose(open(resource.openStream(), sourceName));
  }

  /** Decodes the content of a file that may be binary, or whose defects another tool reports. */
  public static String decode(byte[] content) throws IOException {
    return readAndClose(decoderOf(new ByteArrayInputStream(content)));
  }

  /**
   * Returns whether a file in a wrong encoding is meant for Glomers, and must be refused instead of
   * skipped. Such a file cannot be decoded, so this searches its bytes for the name.
   */
  public static boolean mentionsGlomers(Path file) {
    // UTF-16 has a NUL byte beside each letter.
    String name = "(?is).*g\0*l\0*o\0*m\0*e\0*r\0*s.*";
    try {
      return Files.readString(file, StandardCharsets.ISO_8859_1).matches(name);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Reader decoderOf(InputStream bytes) throws IOException {
    return XmlStreamReader.builder().setInputStream(bytes).get();
  }

  private static String readAndClose(Reader reader) throws IOException {
    try (reader) {
      return IOUtils.toString(reader);
    }
  }

  /** Writes a file in UTF-8, so that another process reads either its old or its new text. */
  public static void replace(Path file, String text) throws IOException {
    Path draft = file.resolveSibling("." + UUID.randomUUID() + ".tmp");
    try {
      Files.write(draft, text.getBytes(StandardCharsets.UTF_8));
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(draft);
    }
  }

  /** A reader that fails as soon as it meets text after a NUL character, or an overlong line. */
  private static final class CheckedReader extends Reader {
    private final Reader in;
    private final String sourceName;
    private long lineNumber = 1;
    private int lineLength;
    private boolean isAfterNul;

    CheckedReader(Reader in, String sourceName) {
      this.in = in;
      this.sourceName = sourceName;
    }

    @Override
    public int read(char[] buffer, int offset, int length) throws IOException {
      int count = in.read(buffer, offset, length);
      for (int i = offset; i < offset + count; i++) {
        if (isAfterNul && buffer[i] != 0) {
          throw new CharConversionException(
              "%s: line %d has a NUL character, as UTF-16 does; save the file as UTF-8"
                  .formatted(sourceName, lineNumber));
        }
        isAfterNul = buffer[i] == 0;
        if (buffer[i] == '\n') {
          lineNumber++;
          lineLength = 0;
        } else if (++lineLength > MAX_LINE_LENGTH) {
          throw new IOException(
              "%s: line %d is longer than the limit of %d characters"
                  .formatted(sourceName, lineNumber, MAX_LINE_LENGTH));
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
