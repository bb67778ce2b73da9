package dev.glomers.simulation.diagnosis.failure;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.diagnosis.TracedMessage;
import dev.glomers.simulation.network.ThreadDump;
import dev.glomers.simulation.network.ThreadDump.Activity;
import dev.glomers.simulation.network.ThreadDump.Stack;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The goroutines of one node at the end of a run. A node that is not written in Go has none. */
record NodeThreads(RunRecord record, String node) {
  /** A message that was sent this shortly before the end of the run may still be in progress. */
  private static final long IN_PROGRESS_NANOS = 1_000_000_000;

  /** The fewest goroutines with different parents that cannot be a pool of idle workers. */
  private static final int MIN_LEAKED_THREADS = 3;

  /** Returns whether the stacks show that each of the node's handlers had returned. */
  boolean allHandlersReturned() {
    return record
        .transcript()
        .threadDumpOf(node)
        .filter(ThreadDump::identifiesHandlers)
        .filter(dump -> dump.stacks().stream().noneMatch(Stack::isHandler))
        .isPresent();
  }

  /** Returns the groups in the order in which their oldest goroutines started. */
  List<StackGroup> groups() {
    Map<List<Object>, List<Stack>> stacksByPlace = new LinkedHashMap<>();
    record.transcript().threadDumpOf(node).stream()
        .flatMap(dump -> dump.stacks().stream())
        .sorted(Comparator.comparingLong(Stack::id))
        .forEachOrdered(
            stack ->
                stacksByPlace
                    .computeIfAbsent(
                        List.of(stack.activity(), stack.isHandler(), stack.frames().get(0)),
                        unused -> new ArrayList<>())
                    .add(stack));
    return stacksByPlace.values().stream().map(StackGroup::new).toList();
  }

  /** Returns the requests that the node never answered, although it had had the time. */
  List<ClientCall> unansweredCalls() {
    return record.clientCalls().stream()
        .filter(call -> call.node().equals(node) && call.request().reply().isEmpty())
        .filter(call -> call.startNanos() < record.endNanos() - IN_PROGRESS_NANOS)
        .toList();
  }

  /**
   * Returns whether a group is neither idle nor waiting for the RPCs that the end of the run cut
   * short. Each of the last messages may have caused one such RPC for each peer.
   */
  boolean isStalled(StackGroup group) {
    long recentArrivals = recentMessages().filter(message -> message.dest().equals(node)).count();
    boolean isTooLarge = group.size() > record.nodes().size() * (1 + recentArrivals);
    boolean keepsClientWaiting = group.oldest().isHandler() && !unansweredCalls().isEmpty();
    boolean isLeak =
        group.stacks().stream().filter(Stack::isHandler).count() >= MIN_LEAKED_THREADS
            || group.stacks().stream().map(Stack::parentId).distinct().count()
                >= MIN_LEAKED_THREADS;
    return switch (group.activity()) {
      case WAITS_FOR_REPLY -> isTooLarge || keepsClientWaiting || isQuiet() || awaitsLostRpc(group);
      case WAITS_FOR_LOCK, WAITS_TO_SEND -> isTooLarge || hasNoRpcInFlight();
      case WAITS_FOR_THREADS -> isTooLarge || (hasNoRpcInFlight() && group.oldest().id() != 1);
      case WAITS_TO_RECEIVE -> isLeak && (isTooLarge || hasNoRpcInFlight());
      case WAITS_ON_NIL_CHANNEL -> true;
      case SLEEPS, RUNS -> false;
    };
  }

  /** Returns whether no goroutine can be waiting for an RPC that the end of the run cut short. */
  boolean hasNoRpcInFlight() {
    return countRecentRpcs() == 0
        && (isQuiet()
            || groups().stream().noneMatch(group -> group.activity() == Activity.WAITS_FOR_REPLY));
  }

  /** Returns whether a long-lived goroutine waits, and the node's last RPC was lost long ago. */
  private boolean awaitsLostRpc(StackGroup group) {
    boolean wasStartedByMain = group.oldest().parentId() <= 1 && !group.oldest().isHandler();
    return wasStartedByMain
        && countRecentRpcs() == 0
        && record.serverMessages().stream()
            .filter(message -> message.src().equals(node) && message.isRpc())
            .reduce((earlier, later) -> later)
            .filter(last -> last.reply().orElse(last).wasDropped())
            .isPresent();
  }

  private boolean isQuiet() {
    return recentMessages()
        .noneMatch(message -> message.src().equals(node) || message.dest().equals(node));
  }

  private long countRecentRpcs() {
    return recentMessages()
        .filter(message -> message.src().equals(node) && message.isRpc())
        .count();
  }

  private Stream<TracedMessage> recentMessages() {
    return record.messages().stream()
        .filter(message -> message.timeNanos() >= record.endNanos() - IN_PROGRESS_NANOS);
  }

  /** Returns whether the node sent an RPC, well before the end, that was never answered. */
  boolean hasUnansweredRpc() {
    return record.serverMessages().stream()
        .filter(message -> message.src().equals(node) && message.isRpc())
        .filter(message -> message.timeNanos() < record.endNanos() - IN_PROGRESS_NANOS)
        .anyMatch(message -> message.replyArrivedNanos() == TracedMessage.NEVER);
  }
}
