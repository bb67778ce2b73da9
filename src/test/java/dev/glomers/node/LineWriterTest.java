package dev.glomers.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(10)
class LineWriterTest {
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final AtomicInteger outputClosedCalls = new AtomicInteger();

  private static void send(LineWriter writer, String text) {
    byte[] line = text.getBytes(StandardCharsets.UTF_8);
    writer.send("c1", line, line.length);
  }

  @Test
  void linesAreWrittenInTheOrderInWhichTheyWereSent() {
    LineWriter writer = new LineWriter(out, System::nanoTime);
    send(writer, "a\n");
    writer.flush();
    send(writer, "b\n");
    send(writer, "c\n");
    writer.endOutput();
    writer.writeUntilEnd(unused -> outputClosedCalls.incrementAndGet(), () -> {});
    assertThat(out).hasToString("a\nb\nc\n");
    assertThat(outputClosedCalls).hasValue(0);
  }

  @Test
  void callerMayReuseItsBufferAfterSend() {
    LineWriter writer = new LineWriter(out, System::nanoTime);
    byte[] buffer = {'a', '\n', 'x'};
    writer.send("c1", buffer, 2);
    buffer[0] = 'b';
    writer.send("c1", buffer, 2);
    writer.endOutput();
    writer.writeUntilEnd(unused -> outputClosedCalls.incrementAndGet(), () -> {});
    assertThat(out).hasToString("a\nb\n");
  }

  @Test
  void tenMegabytesAreWrittenCompletelyWithoutExplicitFlushes() throws InterruptedException {
    LineWriter writer = new LineWriter(out, System::nanoTime);
    Thread writerThread =
        new Thread(
            () -> writer.writeUntilEnd(unused -> outputClosedCalls.incrementAndGet(), () -> {}));
    writerThread.start();
    String line = "x".repeat(999) + "\n";
    for (int i = 0; i < 10_000; i++) {
      send(writer, line);
    }
    writer.endOutput();
    writerThread.join();
    assertThat(out.size()).isEqualTo(10_000_000);
  }

  /**
   * Sends the lines a, b and c as three batches, and then writes them.
   *
   * @param seconds the successive readings of the writer's clock: one when each batch is sent, one
   *     when writing starts, and then for each batch one before its write and, unless the batch is
   *     dropped, one after its write
   */
  private void writeThreeBatches(int... seconds) {
    PrimitiveIterator.OfInt times = IntStream.of(seconds).iterator();
    LineWriter writer = new LineWriter(out, () -> times.nextInt() * 1_000_000_000L);
    for (String line : List.of("a\n", "b\n", "c\n")) {
      send(writer, line);
      writer.flush();
    }
    writer.endOutput();
    writer.writeUntilEnd(unused -> outputClosedCalls.incrementAndGet(), () -> {});
    assertThat(times).isExhausted();
  }

  @Test
  void batchDelayedByALongProcessStallIsDropped() {
    // Lines a and b are sent at 0 s, and c at 20 s. The process stalls for 20 s after writing a.
    writeThreeBatches(0, 0, 20, 0, 0, 0, 20, 20, 20);
    assertThat(out).hasToString("a\nc\n");
  }

  @Test
  void batchDelayedByASlowReaderOfTheOutputIsStillWritten() {
    // All three lines are sent at 0 s, and writing line a blocks for 20 s.
    writeThreeBatches(0, 0, 0, 0, 0, 20, 20, 20, 20, 20);
    assertThat(out).hasToString("a\nb\nc\n");
  }

  @Test
  void closedOutputIsReportedOnceAndNeverBlocksTheSender() throws InterruptedException {
    LineWriter writer =
        new LineWriter(
            new OutputStream() {
              @Override
              public void write(int b) throws IOException {
                throw new IOException("Broken pipe");
              }
            },
            System::nanoTime);
    Thread writerThread =
        new Thread(
            () -> writer.writeUntilEnd(unused -> outputClosedCalls.incrementAndGet(), () -> {}));
    writerThread.start();
    for (int i = 0; i < 100; i++) {
      send(writer, "a\n");
      writer.flush();
    }
    writer.endOutput();
    writerThread.join();
    assertThat(writer.isOutputClosed()).isTrue();
    assertThat(outputClosedCalls).hasValue(1);
  }
}
