package dev.glomers.benchmark;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import dev.glomers.cli.NodeProcess;
import dev.glomers.protocol.Message;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Measures what it costs a Kafka node to keep its log on disk. The benchmark compares the
 * throughput and latency of {@code send} requests on disk with those in memory, and with the disk's
 * raw rate of syncs. It also times a restart from a journal of a million entries.
 *
 * <p>The arguments are the executable of a node of part 5a, and a directory on the disk to measure.
 * Absolute times depend on the machine, so compare only figures from the same run.
 */
public final class DurabilityBenchmark {
  private static final long NANOS_PER_SECOND = 1_000_000_000;
  private static final long WARM_UP_NANOS = 3 * NANOS_PER_SECOND;
  private static final long MEASUREMENT_NANOS = 5 * NANOS_PER_SECOND;
  private static final int JOURNAL_ENTRIES = 1_000_000;
  private static final int RECORD_BYTES = 40;

  private final String launcher;
  private final Path directory;

  private DurabilityBenchmark(String launcher, Path directory) {
    this.launcher = launcher;
    this.directory = directory;
  }

  public static void main(String... arguments) throws IOException {
    Path directory = Files.createTempDirectory(Path.of(arguments[1]), "durability");
    try {
      DurabilityBenchmark benchmark = new DurabilityBenchmark(arguments[0], directory);
      benchmark.measureSends();
      benchmark.measureRestarts();
    } finally {
      try (Stream<Path> files = Files.walk(directory)) {
        files.sorted(Comparator.reverseOrder()).forEach(path -> path.toFile().delete());
      }
    }
  }

  private NodeProcess startNode(String durability) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(launcher).redirectError(Redirect.INHERIT);
    builder
        .environment()
        .putAll(Map.of("GLOMERS_DURABILITY", durability, "GLOMERS_DATA_DIR", "" + directory));
    return new NodeProcess(builder);
  }

  private void measureSends() throws IOException {
    System.out.printf(
        "%-8s %10s %10s %10s %12s %10s %20s %18s%n",
        "clients",
        "memory/s",
        "disk/s",
        "syncs/s",
        "disk:memory",
        "disk:syncs",
        "memory median, 99 %",
        "disk");
    for (int clients : new int[] {1, 16, 64}) {
      double syncs = syncsPerSecond();
      Load memory = measureLoad("memory", clients);
      Load disk = measureLoad("disk", clients);
      System.out.printf(
          "%-8d %,10.0f %,10.0f %,10.0f %12.3f %10.2f %20s %18s%n",
          clients,
          memory.perSecond(),
          disk.perSecond(),
          syncs,
          disk.perSecond() / memory.perSecond(),
          disk.perSecond() / syncs,
          memory.latency(),
          disk.latency());
    }
  }

  /** Measures the disk itself: how often per second a loop can append a record and sync it. */
  private double syncsPerSecond() throws IOException {
    try (FileChannel file = FileChannel.open(directory.resolve("plain"), CREATE, WRITE)) {
      long startNanos = System.nanoTime();
      int count = 0;
      for (; System.nanoTime() - startNanos < MEASUREMENT_NANOS; count++) {
        file.write(ByteBuffer.allocate(RECORD_BYTES), (long) count * RECORD_BYTES);
        file.force(true);
      }
      return count / secondsSince(startNanos);
    }
  }

  /** The throughput and latency of {@code send} requests under a constant load. */
  private record Load(double perSecond, double medianMillis, double p99Millis) {
    String latency() {
      return "%.2f, %.2f ms".formatted(medianMillis, p99Millis);
    }
  }

  /** Measures a node under clients that each send a new request as soon as they get a reply. */
  private Load measureLoad(String durability, int clients) throws IOException {
    try (NodeProcess node = startNode(durability)) {
      node.call(sendRequest(0));
      long startNanos = System.nanoTime();
      LoadGenerator generator = new LoadGenerator(node, clients);
      generator.runWhile(() -> System.nanoTime() - startNanos < WARM_UP_NANOS);
      int warmUpCount = generator.replyCount;
      generator.runWhile(() -> System.nanoTime() - startNanos < WARM_UP_NANOS + MEASUREMENT_NANOS);
      long[] latencies = Arrays.copyOfRange(generator.latencies, warmUpCount, generator.replyCount);
      Arrays.sort(latencies);
      return new Load(
          latencies.length * (double) NANOS_PER_SECOND / MEASUREMENT_NANOS,
          latencies[latencies.length / 2] / 1e6,
          latencies[latencies.length * 99 / 100] / 1e6);
    }
  }

  private static String sendRequest(int message) {
    return "\"type\":\"send\",\"key\":\"" + message % 10 + "\",\"msg\":" + message;
  }

  /** Keeps a fixed number of {@code send} requests in flight, and records their latencies. */
  private static final class LoadGenerator {
    private final NodeProcess node;

    /** The time at which each request was sent, indexed by its {@code msg_id}. */
    private long[] sentAtNanos = new long[1 << 20];

    /** The latency of each reply in nanoseconds. The first {@code replyCount} are valid. */
    long[] latencies = new long[1 << 20];

    int replyCount;
    private int sentCount;

    LoadGenerator(NodeProcess node, int clients) throws IOException {
      this.node = node;
      for (int client = 0; client < clients; client++) {
        sendNext();
      }
      node.flush();
    }

    private void sendNext() throws IOException {
      int id = (int) node.send(sendRequest(++sentCount));
      if (id >= sentAtNanos.length) {
        sentAtNanos = Arrays.copyOf(sentAtNanos, 2 * id);
      }
      sentAtNanos[id] = System.nanoTime();
    }

    void runWhile(BooleanSupplier condition) throws IOException {
      while (condition.getAsBoolean()) {
        Message reply = node.readMessage();
        if (reply == null || reply.inReplyTo() == null || !"send_ok".equals(reply.type())) {
          throw new IOException("expected send_ok, but received " + reply);
        }
        if (replyCount == latencies.length) {
          latencies = Arrays.copyOf(latencies, 2 * replyCount);
        }
        latencies[replyCount++] = System.nanoTime() - sentAtNanos[reply.inReplyTo().intValue()];
        sendNext();
        if (!node.hasOutput()) {
          node.flush();
        }
      }
    }
  }

  private void measureRestarts() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      files.forEach(path -> path.toFile().delete());
    }
    measureRestart("an empty journal");
    try (NodeProcess node = startNode("disk")) {
      node.call(sendRequest(0));
      LoadGenerator generator = new LoadGenerator(node, 1000);
      generator.runWhile(() -> generator.replyCount < JOURNAL_ENTRIES);
    }
    measureRestart("a million entries");
    measureRestart("the same million entries again");
  }

  private void measureRestart(String description) throws IOException {
    Path journal = directory.resolve("n0.journal");
    double megabytes = Files.exists(journal) ? Files.size(journal) / 1e6 : 0;
    long startNanos = System.nanoTime();
    try (NodeProcess node = startNode("disk")) {
      node.call("\"type\":\"poll\",\"offsets\":{\"0\":" + (JOURNAL_ENTRIES / 10 - 3) + "}");
      double firstPollSeconds = secondsSince(startNanos);
      node.call(sendRequest(0));
      double firstSendSeconds = secondsSince(startNanos);
      System.out.printf(
          "a start from %s (%.0f MB): %.2f s to the first poll, %.2f s to the first send,"
              + " %.0f MB of peak memory%n",
          description, megabytes, firstPollSeconds, firstSendSeconds, peakMegabytes(node.pid()));
    }
  }

  /** Reads a process's peak resident memory from Linux's {@code /proc}; NaN on other systems. */
  private static double peakMegabytes(long pid) throws IOException {
    Path status = Path.of("/proc", Long.toString(pid), "status");
    if (!Files.exists(status)) {
      return Double.NaN;
    }
    return Files.readAllLines(status).stream()
        .filter(line -> line.startsWith("VmHWM:"))
        .mapToDouble(line -> Double.parseDouble(line.replaceAll("\\D", "")) / 1024)
        .sum();
  }

  private static double secondsSince(long startNanos) {
    return (System.nanoTime() - startNanos) / 1e9;
  }
}
