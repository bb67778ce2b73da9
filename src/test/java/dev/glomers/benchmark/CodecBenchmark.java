package dev.glomers.benchmark;

import dev.glomers.protocol.Json;
import dev.glomers.protocol.JsonWriter;
import dev.glomers.protocol.Message;
import dev.glomers.protocol.wire.Codec;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;

/** Measures the time to decode and encode one message, with the JIT and GC that a node uses. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Fork(
    value = 1,
    jvmArgsAppend = {"-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"})
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 3, time = 1)
public class CodecBenchmark {
  /** The body of an echo request, whose payload is copied without being interpreted. */
  public record Echo(Json echo) {}

  /** A body with nested lists of numbers, similar to a gossip batch. */
  public record Batch(long seq, List<List<Long>> entries) {}

  private final byte[] echoLine =
      bytes(
          "{\"id\":42,\"src\":\"c1\",\"dest\":\"n0\",\"body\":{\"echo\":\"Please echo 35\","
              + "\"type\":\"echo\",\"msg_id\":7}}");
  private final byte[] batchLine =
      bytes(
          "{\"src\":\"n1\",\"dest\":\"n0\",\"body\":{\"type\":\"batch\",\"seq\":9,\"entries\":[[1,2],"
              + "[3,4],[5,6],[7,8]]}}");
  private final Batch batch =
      new Batch(9, List.of(List.of(1L, 2L), List.of(3L, 4L), List.of(5L, 6L), List.of(7L, 8L)));
  private final JsonWriter line = new JsonWriter();

  public static void main(String... args) throws RunnerException {
    new Runner(new OptionsBuilder().include(CodecBenchmark.class.getSimpleName()).build()).run();
  }

  @Benchmark
  public Message decodeEnvelope() {
    return Codec.decode(echoLine, 0, echoLine.length);
  }

  @Benchmark
  public JsonWriter answerEcho() {
    Echo request = Codec.decode(echoLine, 0, echoLine.length).body(Echo.class);
    line.clear();
    Codec.encode(line, "n0", "c1", null, 7L, request);
    return line;
  }

  @Benchmark
  public Batch decodeBatch() {
    return Codec.decode(batchLine, 0, batchLine.length).body(Batch.class);
  }

  @Benchmark
  public JsonWriter encodeBatch() {
    line.clear();
    Codec.encode(line, "n1", "n0", null, null, batch);
    return line;
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }
}
