package dev.glomers.benchmark;

import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.Writer;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Measures the startup time, memory and throughput of echo nodes, and prints the medians.
 *
 * <p>Each argument is an executable that starts a node: ours first, then optionally another for
 * comparison, such as the echo demo of Maelstrom's Go library. Absolute times depend on the
 * machine, so compare only figures from the same run.
 */
public final class NodeBenchmark {
  private static final int ECHO_COUNT = 500_000;
  private static final String INIT =
      "{\"src\":\"c0\",\"dest\":\"n0\",\"body\":{\"type\":\"init\",\"msg_id\":1,"
          + "\"node_id\":\"n0\",\"node_ids\":[\"n0\"]}}\n";

  private NodeBenchmark() {}

  public static void main(String... launchers) throws IOException, InterruptedException {
    System.out.printf(
        "%-28s %12s %12s %12s %14s%n",
        "start to init_ok", "1 node", "25 nodes", "resident", "500k echoes");
    for (String launcher : launchers) {
      measureStartup(1, launcher); // Warms the operating system's file cache.
      Startup singleNode = medianStartup(1, 15, launcher);
      Startup cluster = medianStartup(25, 3, launcher);
      System.out.printf(
          Locale.ROOT,
          "%-28s %9.0f ms %10.2f s %9.1f MB %12.2f s%n",
          Path.of(launcher).getFileName(),
          singleNode.seconds() * 1000,
          cluster.seconds(),
          singleNode.megabytes(),
          medianEchoSeconds(3, launcher));
    }
  }

  /**
   * The cost of starting a group of nodes at the same time.
   *
   * @param seconds the time from launching the first node until the last {@code init_ok}
   * @param megabytes the resident memory of the largest node
   */
  private record Startup(double seconds, double megabytes) {}

  private static Startup medianStartup(int nodes, int runs, String launcher)
      throws IOException, InterruptedException {
    List<Double> seconds = new ArrayList<>();
    List<Double> megabytes = new ArrayList<>();
    for (int i = 0; i < runs; i++) {
      Startup startup = measureStartup(nodes, launcher);
      seconds.add(startup.seconds());
      megabytes.add(startup.megabytes());
    }
    return new Startup(median(seconds), median(megabytes));
  }

  private static Startup measureStartup(int count, String launcher)
      throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    List<Process> nodes = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      Process node = new ProcessBuilder(launcher).redirectError(Redirect.DISCARD).start();
      nodes.add(node);
      node.getOutputStream().write(INIT.getBytes(StandardCharsets.UTF_8));
      node.getOutputStream().flush();
    }
    for (Process node : nodes) {
      expectInitOk(node.inputReader(StandardCharsets.UTF_8));
    }
    double seconds = secondsSince(startNanos);
    double megabytes = 0;
    for (Process node : nodes) {
      megabytes = Math.max(megabytes, residentMegabytes(node));
    }
    for (Process node : nodes) {
      node.getOutputStream().close();
      node.waitFor();
    }
    return new Startup(seconds, megabytes);
  }

  private static void expectInitOk(BufferedReader out) throws IOException {
    String reply = out.readLine();
    if (reply == null || !reply.contains("init_ok")) {
      throw new IOException("expected init_ok, but received " + reply);
    }
  }

  /** Reads a process's resident memory from Linux's {@code /proc}; NaN on other systems. */
  private static double residentMegabytes(Process node) throws IOException {
    Path status = Path.of("/proc", Long.toString(node.pid()), "status");
    if (!Files.exists(status)) {
      return Double.NaN;
    }
    try (Stream<String> lines = Files.lines(status)) {
      return lines
          .filter(line -> line.startsWith("VmRSS:"))
          .mapToDouble(line -> Double.parseDouble(line.replaceAll("\\D", "")) / 1024)
          .sum();
    }
  }

  /** Returns the median time that a node needs to start, answer all echo requests, and exit. */
  private static double medianEchoSeconds(int runs, String launcher)
      throws IOException, InterruptedException {
    Path requests = Files.createTempFile("echoes", ".jsonl");
    Path replies = Files.createTempFile("replies", ".jsonl");
    try {
      writeRequests(requests);
      List<Double> seconds = new ArrayList<>();
      for (int i = 0; i < runs; i++) {
        long startNanos = System.nanoTime();
        new ProcessBuilder(launcher)
            .redirectInput(requests.toFile())
            .redirectOutput(replies.toFile())
            .redirectError(Redirect.DISCARD)
            .start()
            .waitFor();
        seconds.add(secondsSince(startNanos));
        try (Stream<String> lines = Files.lines(replies)) {
          if (lines.count() != ECHO_COUNT + 1) {
            throw new IOException("the node did not answer every request");
          }
        }
      }
      return median(seconds);
    } finally {
      Files.delete(requests);
      Files.delete(replies);
    }
  }

  private static void writeRequests(Path file) throws IOException {
    try (Writer out = new BufferedWriter(Files.newBufferedWriter(file))) {
      out.write(INIT);
      for (int i = 0; i < ECHO_COUNT; i++) {
        out.write(
            "{\"id\":"
                + i
                + ",\"src\":\"c1\",\"dest\":\"n0\",\"body\":{\"echo\":\"Please echo "
                + i % 100
                + "\",\"type\":\"echo\",\"msg_id\":"
                + i
                + "}}\n");
      }
    }
  }

  private static double secondsSince(long startNanos) {
    return (System.nanoTime() - startNanos) / 1e9;
  }

  private static double median(List<Double> values) {
    Collections.sort(values);
    return values.get(values.size() / 2);
  }
}
