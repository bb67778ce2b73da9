package dev.glomers.simulation.network;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The faults that are currently in force in a run. The nemesis changes these settings, and the
 * network, the services and the disks consult them. This class also counts the effects that the
 * faults have had, such as dropped messages.
 */
public final class ActiveFaults {
  /** A failure that strikes each message, disk sync or kill with some probability. */
  public enum Hazard {
    /** A message between two nodes is lost. */
    LOSS,
    /** A message between two nodes is delivered twice. */
    DUPLICATION,
    /** A message between two nodes gets a {@link Delay#REORDERING}, so others can overtake it. */
    REORDERING,
    /** A request to a service, or the service's reply, is lost. */
    SERVICE_LOSS,
    /** A disk sync fails, which crashes the node. */
    SYNC_FAILURE,
    /** Killing a node corrupts a record on its disk. */
    RECORD_DAMAGE
  }

  /** An extra delay, which is drawn uniformly between zero and a maximum each time it applies. */
  public enum Delay {
    /** Delays the messages that {@link Hazard#REORDERING} strikes. */
    REORDERING,
    /** Delays every message that is neither from nor to a client. */
    LATENCY_SPIKE,
    /** Delays the handling of every request by a service. */
    SERVICE,
    /** Delays every disk sync. */
    DISK_SYNC
  }

  private final Map<Hazard, Double> probabilities = new EnumMap<>(Hazard.class);
  private final Map<Delay, Long> maxDelaysNanos = new EnumMap<>(Delay.class);
  private boolean diskFull;
  private boolean preempting;
  private boolean interleaving;
  private long lastPreemptedStep = Long.MAX_VALUE;
  private int maxPreemptionsOfLastStep;

  /** The partitions by fault name. Each maps a receiver to the senders that cannot reach it. */
  private final Map<String, Map<String, Set<String>>> partitions = new LinkedHashMap<>();

  /** The links that lose their next message. A link occurs once for each message to lose. */
  private final List<Link> scheduledLosses = new ArrayList<>();

  private final Map<String, Long> effectCounts = new TreeMap<>();

  /** Returns the current probability of a hazard, from 0 (inactive) to 1. */
  public double probability(Hazard hazard) {
    Double probability = probabilities.get(hazard);
    return probability == null ? 0 : probability;
  }

  public void setProbability(Hazard hazard, double probability) {
    probabilities.put(hazard, probability);
  }

  /** Returns the current upper bound of an extra delay, or 0 if the delay is inactive. */
  public long maxDelayNanos(Delay delay) {
    Long maxNanos = maxDelaysNanos.get(delay);
    return maxNanos == null ? 0 : maxNanos;
  }

  public void setMaxDelayNanos(Delay delay, long maxNanos) {
    maxDelaysNanos.put(delay, maxNanos);
  }

  /** Returns whether the disks of all nodes currently reject writes for lack of space. */
  public boolean isDiskFull() {
    return diskFull;
  }

  public void setDiskFull(boolean diskFull) {
    this.diskFull = diskFull;
  }

  /** Returns whether the goroutines of all nodes are currently preempted at random. */
  public boolean isPreempting() {
    return preempting;
  }

  public void setPreempting(boolean preempting) {
    this.preempting = preempting;
  }

  /** Returns whether all nodes currently handle their messages in batches, and interleaved. */
  public boolean isInterleaving() {
    return interleaving;
  }

  public void setInterleaving(boolean interleaving) {
    this.interleaving = interleaving;
  }

  /** Returns the most {@linkplain Preemption preemptions} that a step may have. */
  public int maxPreemptionsOf(long step) {
    if (step == lastPreemptedStep) {
      return maxPreemptionsOfLastStep;
    }
    return step < lastPreemptedStep ? Integer.MAX_VALUE : 0;
  }

  /** Ends all preemption once a step has had some number of preemptions, or has ended. */
  public void limitPreemption(long step, int count) {
    lastPreemptedStep = step;
    maxPreemptionsOfLastStep = count;
  }

  /** Makes the network lose the next message from {@code src} that would reach {@code dest}. */
  public void loseNextMessage(String src, String dest) {
    scheduledLosses.add(new Link(src, dest));
  }

  /**
   * Uses up one loss that {@link #loseNextMessage} scheduled for the packet's link, and returns
   * whether there was one. Packets from or to clients are never lost in this way.
   */
  boolean consumeScheduledLoss(Packet packet) {
    return !scheduledLosses.isEmpty()
        && !packet.involvesClient()
        && scheduledLosses.remove(new Link(packet.src(), packet.dest()));
  }

  /**
   * Partitions the network until {@link #heal} is called with the same fault name.
   *
   * @param blockedSenders maps each receiver to the senders that cannot reach it. The map is not
   *     copied, so later changes to it take effect.
   */
  public void partition(String fault, Map<String, Set<String>> blockedSenders) {
    partitions.put(fault, blockedSenders);
  }

  /** Removes the partition that the named fault created. Other partitions stay in force. */
  public void heal(String fault) {
    partitions.remove(fault);
  }

  /** Returns the name of the oldest partition that blocks the packet, or null if none does. */
  @Nullable String blockingPartition(Packet packet) {
    for (Map.Entry<String, Map<String, Set<String>>> partition : partitions.entrySet()) {
      Set<String> blockedSenders = partition.getValue().getOrDefault(packet.dest(), Set.of());
      if (blockedSenders.contains(packet.src())) {
        return partition.getKey();
      }
    }
    return null;
  }

  /**
   * Counts one effect of a fault.
   *
   * @param effect a key of the form {@code <fault>: <effect>}, such as {@code partition: dropped}.
   *     These keys are part of the stored format of sweep results.
   */
  public void countEffect(String effect) {
    countEffect(effect, 1);
  }

  /** Counts several effects of the same kind; see {@link #countEffect(String)}. */
  public void countEffect(String effect, long count) {
    effectCounts.merge(effect, count, Long::sum);
  }

  /** Returns how often each effect was passed to {@link #countEffect}, sorted by effect. */
  public Map<String, Long> effectCounts() {
    return Collections.unmodifiableMap(effectCounts);
  }
}
