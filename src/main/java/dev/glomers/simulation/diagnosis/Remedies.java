package dev.glomers.simulation.diagnosis;

/** The fixes that rules for several workloads suggest. */
public final class Remedies {
  public static final String PERSIST =
      "A kill empties a node's memory. Put what a client writes into a store or a file before you"
          + " acknowledge it, and read it back at the start.";

  public static final String REPLICATE =
      "Each node has its own memory. Send what clients write to the other nodes, or keep it in a"
          + " store.";

  public static final String RETRY =
      "Any message may be lost. Keep each update until its receiver has acknowledged it, and send"
          + " it again until then.";

  public static final String USE_CAS =
      "Another handler can write between your read and your write. Use cas with the value that you"
          + " read, and start again when it fails.";

  public static final String REPEAT_CAS =
      "A refused cas has changed nothing. Read again and repeat it until it succeeds, and only then"
          + " reply.";

  public static final String FRESH_READ =
      "seq-kv may serve a node old values until that node changes something in it. Write a new"
          + " value, to any key, before a read that must be fresh. A cas or write that changes"
          + " nothing does not help. lin-kv is never stale.";

  public static final String LOOP_VARIABLE =
      "Callbacks and goroutines share their loop's variable in Python, and in Go if go.mod names a"
          + " version before 1.22.";

  public static final String DECODE =
      "Decoding is a common reason: JSON turns the keys of a map into strings, and in Go a list"
          + " arrives as []any and a number as float64.";

  private Remedies() {}
}
