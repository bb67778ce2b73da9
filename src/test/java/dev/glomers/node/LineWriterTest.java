package dev.glomers.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(10)
class LineWriterTest {
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final List<String> log = new CopyOnWriteArrayList<>();

  private static void send(LineWriter writer, String text) {
    byte[] line = text.getBytes(StandardCharsets.UTF_8);
    writer.send("c1", line, line.length);
  }

  @Test
  void linesAreWrittenInTheOrderInWhichTheyWereSent() {
    LineWriter writer = new LineWriter(out, () -> Duration.ZERO, log::add);
    send(writer, "a\n");
    writer.flush();
    send(writer, "b\n");
    send(writer, "c\n");
    writer.close();
    writer.writeUntilClosed();
    assertThat(out).hasToString("a\nb\nc\n");
    assertThat(log).isEmpty();
  }

  @Test
  void callerMayReuseItsBufferAfterSend() {
    LineWriter writer = new LineWriter(out, () -> Duration.ZERO, log::add);
    byte[] buffer = {'a', '\n', 'x'};
    writer.send("c1", buffer, 2);
    buffer[0] = 'b';
    writer.send("c1", buffer, 2);
    writer.close();
    writer.writeUntilClosed();
    assertThat(out).hasToString("a\nb\n");
  }

  @Test
  void tenMegabytesAreWrittenCompletelyWithoutExplicitFlushes() throws InterruptedException {
    LineWriter writer = new LineWriter(out, () -> Duration.ZERO, log::add);
    Thread writerThread = new Thread(writer::writeUntilClosed);
    writerThread.start();
    String line = "x".repeat(999) + "\n";
    for (int i = 0; i < 10_000; i++) {
      send(writer, line);
    }
    writer.close();
    writerThread.join();
    assertThat(out.size()).isEqualTo(10_000_000);
  }

  @Test
  void closedOutputIsReportedOnceAndNeverBlocksTheSender() throws InterruptedException {
    LineWriter writer =
        new LineWriter(
            new OutputStream() {
              @Override
              public void write(int b) throws IOException {
                throw new IOException("No space left on device");
              }
            },
            () -> Duration.ZERO,
            log::add);
    Thread writerThread = new Thread(writer::writeUntilClosed);
    writerThread.start();
    for (int i = 0; i < 100; i++) {
      send(writer, "a".repeat(100_000) + "\n");
    }
    writerThread.join();
    assertThat(writer.isClosed()).isTrue();
    assertThat(log).containsExactly("cannot write: No space left on device");
  }
}
