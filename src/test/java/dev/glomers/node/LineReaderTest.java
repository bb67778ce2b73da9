package dev.glomers.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.node.LineReader.Lines;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.Message;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LineReaderTest {
  private static final int MAX_LINE_LENGTH = 1 << 17;

  record Payload(Json payload) {}

  private static String line(String payload) {
    return "{\"src\":\"c1\",\"dest\":\"n1\",\"body\":{\"type\":\"t\",\"payload\":" + payload + "}}";
  }

  /** Returns a stream of the text that yields at most {@code chunkSize} bytes per read. */
  private static InputStream chunkedStream(String text, int chunkSize) {
    return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)) {
      @Override
      public synchronized int read(byte[] buffer, int offset, int length) {
        return super.read(buffer, offset, Math.min(length, chunkSize));
      }
    };
  }

  private static List<Message> readAll(InputStream in, int maxLineLength) throws IOException {
    LineReader reader = new LineReader(in, maxLineLength);
    List<Message> messages = new ArrayList<>();
    for (Lines batch = reader.readLines(); batch != null; batch = reader.readLines()) {
      assertThat(batch.messages()).isNotEmpty();
      messages.addAll(batch.messages());
    }
    assertThat(reader.readLines()).isNull();
    return messages;
  }

  /** Returns the payload of each message, or the problem if the message was unreadable. */
  private static List<String> payloads(List<Message> messages) {
    return messages.stream()
        .map(
            message ->
                message.problem() != null
                    ? message.problem()
                    : message.body(Payload.class).payload().toString())
        .toList();
  }

  private static List<String> read(String text, int chunkSize) throws IOException {
    return payloads(readAll(chunkedStream(text, chunkSize), MAX_LINE_LENGTH));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 7, 64, 100_000})
  void linesAreReassembledFromReadsOfAnySize(int chunkSize) throws IOException {
    String text = line("1") + "\n" + line("\"é😀\"") + "\n" + line("[3]") + "\n";
    assertThat(read(text, chunkSize)).containsExactly("1", "\"é😀\"", "[3]");
  }

  @Test
  void laterReadsDoNotOverwriteMessagesThatWereAlreadyReturned() throws IOException {
    StringBuilder text = new StringBuilder();
    List<String> expected = new ArrayList<>();
    for (int i = 0; i < 20_000; i++) {
      text.append(line(String.valueOf(i))).append('\n');
      expected.add(String.valueOf(i));
    }
    assertThat(read(text.toString(), 5_000)).isEqualTo(expected);
  }

  @Test
  void lastLineNeedsNoLineBreak() throws IOException {
    assertThat(read(line("1") + "\n" + line("2"), 10)).containsExactly("1", "2");
  }

  @Test
  void windowsLineEndingsAreAccepted() throws IOException {
    assertThat(read(line("1") + "\r\n" + line("2") + "\r\n", 10)).containsExactly("1", "2");
  }

  @Test
  void emptyLineIsReportedWithoutAffectingItsNeighbors() throws IOException {
    assertThat(read(line("1") + "\n\n" + line("2") + "\n", 10))
        .containsExactly("1", "an empty line", "2");
  }

  @Test
  void emptyInputYieldsNoMessages() throws IOException {
    assertThat(read("", 10)).isEmpty();
  }

  @Test
  void lineOf20MegabytesIsReadCompletely() throws IOException {
    String payload = "\"" + "x".repeat(20 << 20) + "\"";
    String text = line("1") + "\n" + line(payload) + "\n" + line("2") + "\n";
    List<Message> messages = readAll(chunkedStream(text, 1 << 20), 1 << 26);
    assertThat(payloads(messages)).containsExactly("1", payload, "2");
  }

  @ParameterizedTest
  @ValueSource(ints = {1_000, 100_000, 10_000_000})
  void overlongLineIsReportedOnceAndTheNextLineIsRead(int chunkSize) throws IOException {
    String text = line("1") + "\n" + "x".repeat(1_000_000) + "\n" + line("2") + "\n";
    assertThat(read(text, chunkSize))
        .containsExactly("1", "a line of more than " + MAX_LINE_LENGTH + " bytes", "2");
  }

  @Test
  void lineOfTheMaximumLengthIsAcceptedButOneByteMoreIsRejected() throws IOException {
    String longest = line("\"" + "x".repeat(MAX_LINE_LENGTH - line("\"\"").length()) + "\"");
    assertThat(longest).hasSize(MAX_LINE_LENGTH);
    String tooLong = " " + longest;
    assertThat(readAll(chunkedStream(longest + "\n" + tooLong + "\n", 1_000), MAX_LINE_LENGTH))
        .extracting(Message::problem)
        .containsExactly(null, "a line of more than " + MAX_LINE_LENGTH + " bytes");
  }

  @Test
  void overlongLineCutOffByTheEndOfInputIsReportedOnce() throws IOException {
    assertThat(read("x".repeat(1_000_000), 1_000))
        .containsExactly("a line of more than " + MAX_LINE_LENGTH + " bytes");
  }
}
