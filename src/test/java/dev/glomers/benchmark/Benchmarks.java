package dev.glomers.benchmark;

/**
 * Runs all benchmarks: those of whole node processes, started through the launcher as Maelstrom
 * starts them, and that of the JSON codec alone. Run it with {@code ./mvnw -Pbenchmark verify}.
 */
public final class Benchmarks {
  private Benchmarks() {}

  /** Each argument is the path of an executable that starts an echo node to be measured. */
  public static void main(String... launchers) throws Exception {
    NodeBenchmark.main(launchers);
    DurabilityBenchmark.main("target/nodes/5a-kafka", "target");
    CodecBenchmark.main();
  }
}
