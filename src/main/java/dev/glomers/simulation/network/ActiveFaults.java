package dev.glomers.simulation.network;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The effects of the present faults on messages and disks, and counts of all effects so far. */
public final class ActiveFaults {
  /** For each fault that cuts links: the receivers, each with the senders that it does not hear. */
  private final Map<String, Map<String, Set<String>>> cuts = new LinkedHashMap<>();

  private final Map<String, Long> effects = new TreeMap<>();

  /** The share of messages between nodes that are lost. */
  public double loss;

  /** The share of messages between nodes that arrive twice. */
  public double duplication;

  /** The share of messages between nodes that are delayed by up to {@link #latenessNanos}. */
  public double reordering;

  public long latenessNanos;

  /** The upper bound of the extra latency between servers. */
  public long spikeNanos;

  /** The upper bound of the time that a service takes for a request. */
  public long serviceDelayNanos;

  /** The share of requests to services, and of their replies, that are lost. */
  public double serviceLoss;

  /** The upper bound of the extra time that a disk's sync takes. */
  public long syncDelayNanos;

  /** The share of syncs that fail, which ends the process. */
  public double syncFailure;

  /** The share of kills that damage a record on the disk. */
  public double damage;

  /** Whether disks are full. */
  public boolean diskFull;

  /** The links that lose their next message, such as {@code n0 to n2}; once for each message. */
  private final List<String> losing = new ArrayList<>();

  public void loseNext(String src, String dest) {
    losing.add(src + " to " + dest);
  }

  /** Whether this message is to be lost; takes the entry out. */
  boolean losesNext(Packet packet) {
    return !losing.isEmpty()
        && !packet.involvesClient()
        && losing.remove(packet.src() + " to " + packet.dest());
  }

  public void cut(String fault, Map<String, Set<String>> unheard) {
    cuts.put(fault, unheard);
  }

  public void mend(String fault) {
    cuts.remove(fault);
  }

  /** The fault that keeps this message from its receiver; null if none does. */
  @Nullable String cutter(Packet packet) {
    for (Map.Entry<String, Map<String, Set<String>>> cut : cuts.entrySet()) {
      if (cut.getValue().getOrDefault(packet.dest(), Set.of()).contains(packet.src())) {
        return cut.getKey();
      }
    }
    return null;
  }

  /** Counts one effect of a fault, such as {@code partition: dropped}. */
  public void count(String effect) {
    effects.merge(effect, 1L, Long::sum);
  }

  public Map<String, Long> effects() {
    return effects;
  }
}
