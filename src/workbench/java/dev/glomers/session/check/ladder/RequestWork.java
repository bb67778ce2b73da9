package dev.glomers.session.check.ladder;

import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.Trace;
import dev.glomers.simulation.workload.Operation;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Counts the messages between servers that a run sends while each of its operations waits. */
final class RequestWork implements Trace {
  /** The delays of pipes can fill a timeout if a few requests of this size wait for each other. */
  private static final int MESSAGES_OF_LONG_REQUEST = 1000;

  private final Map<Operation, Long> countsAtInvocation = new HashMap<>();
  private final Map<Operation, Long> countsDuringWait = new HashMap<>();
  private long serverMessageCount;
  private long unansweredRequestCount;

  @Override
  public void invoked(long timeNanos, Operation operation) {
    countsAtInvocation.put(operation, serverMessageCount);
  }

  @Override
  public void sent(long timeNanos, Packet packet) {
    if (packet.involvesClient()) {
      unansweredRequestCount += Packet.isClient(packet.src()) ? 1 : -1;
    } else {
      serverMessageCount++;
    }
  }

  @Override
  public void completed(long timeNanos, Operation operation) {
    countsDuringWait.put(operation, serverMessageCount - countsAtInvocation.remove(operation));
  }

  /** Returns whether every request got a reply, if only after its client had timed out. */
  boolean hasAnsweredAll() {
    return unansweredRequestCount <= 0;
  }

  /** Returns whether the longest delays of the servers' messages add up to an operation's time. */
  boolean couldDelaysFill(Operation operation) {
    long delayMillis =
        countsDuringWait.getOrDefault(operation, 0L) * OfficialRun.PIPE_JITTER_MILLIS;
    return TimeUnit.MILLISECONDS.toNanos(delayMillis)
        >= operation.completedAtNanos() - operation.invokedAtNanos();
  }

  /**
   * Returns whether some request needed very many messages. The run must have had no delays. Calls
   * then take next to no time, so that other clients and timers add little to a request's count.
   */
  boolean hasLongRequest() {
    return countsDuringWait.values().stream().anyMatch(count -> count >= MESSAGES_OF_LONG_REQUEST);
  }
}
