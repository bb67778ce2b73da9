package dev.glomers.history;

/**
 * A document that says what the challenges ask of a node.
 *
 * @param title a name by which a reader can find the document, short enough for a terminal
 */
public record Source(String title, String link) {
  private static final String MAELSTROM = "https://github.com/jepsen-io/maelstrom/blob/main/doc/";
  private static final String MAELSTROM_CODE =
      "https://github.com/jepsen-io/maelstrom/blob/main/src/maelstrom/";

  public static final Source PROTOCOL =
      new Source("Maelstrom's protocol.md", MAELSTROM + "protocol.md");

  public static final Source WORKLOADS =
      new Source("Maelstrom's workloads.md", MAELSTROM + "workloads.md");

  /**
   * The checks that Maelstrom applies to a Kafka run, which every statement requires a node to
   * pass.
   */
  public static final Source KAFKA_CHECKER =
      new Source(
          "Jepsen's kafka.clj",
          "https://github.com/jepsen-io/jepsen/blob/v0.3.7/jepsen/src/jepsen/tests/kafka.clj");

  public static final Source CONSISTENCY_MODELS =
      new Source("jepsen.io/consistency", "https://jepsen.io/consistency/models");

  /** Returns Fly.io's statement of a part, such as {@code 3d}. */
  public static Source statement(String part) {
    return new Source("fly.io/dist-sys/" + part, "https://fly.io/dist-sys/" + part + "/");
  }

  /** Returns the section of {@link #WORKLOADS} about one workload, such as {@code kafka}. */
  public static Source workload(String name) {
    return new Source(WORKLOADS.title, WORKLOADS.link + "#workload-" + name);
  }

  /**
   * Returns a file of Maelstrom's code, such as {@code db.clj}, for a rule that no document states.
   */
  public static Source maelstromCode(String file) {
    return new Source("Maelstrom's " + file, MAELSTROM_CODE + file);
  }

  /** Returns the source of a rule that follows from this document, but is not stated there. */
  public Source byInference() {
    return new Source("our inference from " + title, link);
  }
}
