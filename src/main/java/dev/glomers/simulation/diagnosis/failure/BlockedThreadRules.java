package dev.glomers.simulation.diagnosis.failure;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.Phrases;
import dev.glomers.simulation.diagnosis.RunRecord;
import dev.glomers.simulation.network.ThreadDump.Activity;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Names the lines of code at which a node's goroutines were blocked when the run ended.
 *
 * <p>A waiting goroutine is no mistake in itself, so these rules apply only where the messages show
 * that some work was left undone: a request without a reply, or a value that was not sent.
 */
public record BlockedThreadRules(RunRecord record, String node) {
  /** The fewest running handlers that cannot have been caught at work by chance. */
  private static final int MIN_SPINNING_HANDLERS = 3;

  private static final int MAX_SHOWN_GROUPS = 3;

  /** Finds blocked handlers that can never go on, because all of them wait for locks. */
  public Optional<Finding> findDeadlock() {
    boolean canGoOn =
        threads().groups().stream()
            .anyMatch(
                group -> group.oldest().isHandler() && group.activity() != Activity.WAITS_FOR_LOCK);
    return canGoOn || !threads().hasNoRpcInFlight() ? Optional.empty() : findBlockedHandlers();
  }

  /** Finds at least one blocked handler for each request that the node never answered. */
  Optional<Finding> findBlockedHandlers() {
    List<ClientCall> unanswered = threads().unansweredCalls();
    List<StackGroup> handlers =
        threads().groups().stream().filter(group -> group.oldest().isHandler()).toList();
    if (unanswered.isEmpty()
        || !record.wasAlwaysUp(node)
        || handlers.stream().mapToInt(group -> group.size()).sum() < unanswered.size()) {
      return Optional.empty();
    }
    StackGroup largest =
        handlers.stream().max(Comparator.comparingInt(group -> group.size())).orElseThrow();
    if (largest.activity() == Activity.RUNS && largest.size() < MIN_SPINNING_HANDLERS) {
      return Optional.empty();
    }
    ClientCall first = unanswered.get(0);
    String claim =
        "%s left %s unanswered, beginning with %s at %s. At the end it had %s."
            .formatted(
                node,
                Phrases.count(unanswered.size(), "request"),
                first.type(),
                Phrases.time(first.startNanos()),
                largest.describe());
    boolean repeatsRpcs =
        largest.activity() == Activity.WAITS_FOR_REPLY && !threads().hasUnansweredRpc();
    String remedy =
        repeatsRpcs
            ? "Its earlier RPCs were all answered, so check the condition that should end the loop"
                + " around that line."
            : largest.remedy();
    Finding blocked = Finding.of(Mistake.STUCK, claim).withRemedy(remedy).citing(first.request());
    if (largest.activity() == Activity.WAITS_FOR_LOCK) {
      return Optional.of(explainHeldLock(blocked, largest, first));
    }
    Optional<StackGroup> receiver =
        threads().groups().stream()
            .filter(group -> largest.activity() == Activity.WAITS_TO_SEND)
            .filter(group -> !group.equals(largest) && threads().isStalled(group))
            .findFirst();
    return Optional.of(
        receiver
            .map(
                group ->
                    addSuspect(blocked, group, "That goroutine may be the one that should receive.")
                        .withDetails(linesOf(List.of(largest, group))))
            .orElseGet(() -> blocked.withDetails(linesOf(handlers))));
  }

  private static Finding addSuspect(Finding blocked, StackGroup suspect, String suspicion) {
    return blocked
        .and("It also had %s.".formatted(suspect.describe()))
        .withRemedy(suspicion + " " + suspect.remedy());
  }

  /**
   * Adds who can be holding the lock for which a group waits. Go does not record a lock's owner.
   */
  private Finding explainHeldLock(Finding blocked, StackGroup waiters, ClientCall first) {
    List<StackGroup> groups = threads().groups();
    Optional<StackGroup> reentrant =
        groups.stream()
            .filter(group -> group.activity() == Activity.WAITS_FOR_LOCK)
            .filter(group -> groups.stream().anyMatch(other -> isCalledAfterLocking(group, other)))
            .findFirst();
    List<StackGroup> suspects =
        groups.stream()
            .filter(group -> group.activity() != Activity.WAITS_FOR_LOCK)
            .filter(group -> group.oldest().isHandler() || threads().isStalled(group))
            .toList();
    Set<StackGroup> shown = new LinkedHashSet<>(List.of(waiters));
    reentrant.ifPresent(shown::add);
    shown.addAll(suspects);
    groups.stream()
        .filter(group -> group.activity() == Activity.WAITS_FOR_LOCK)
        .forEach(shown::add);
    Finding finding = blocked.withDetails(linesOf(shown));
    if (reentrant.isPresent()) {
      return finding
          .and(
              "One waits in %s, called by %s, which locks too."
                  .formatted(
                      reentrant.get().oldest().frames().get(0),
                      reentrant.get().oldest().frames().get(1)))
          .withRemedy(
              "Go's locks are not reentrant, so the caller must not hold the lock there. If it"
                  + " does not, look for a path that returns without Unlock.");
    }
    if (!suspects.isEmpty()) {
      return addSuspect(
          finding,
          suspects.get(0),
          "If that code holds the lock, release the lock before waiting.");
    }
    return record.messages().stream()
        .limit(first.request().id())
        .filter(message -> message.dest().equals(node) && message.hasArrived())
        .reduce((earlier, later) -> later)
        .map(
            last ->
                finding
                    .and(
                        "The last message that it had received before was %s from %s."
                            .formatted(last.type(), last.src()))
                    .citing(last))
        .orElse(finding);
  }

  /** Returns whether one goroutine was called by a function in which others wait for a lock. */
  private static boolean isCalledAfterLocking(StackGroup group, StackGroup others) {
    String locking = others.oldest().frames().get(0);
    String function = locking.substring(0, locking.lastIndexOf(':') + 1);
    List<String> frames = group.oldest().frames();
    return others.activity() == Activity.WAITS_FOR_LOCK
        && group.size() == 1
        && frames.size() > 1
        && frames.get(1).startsWith(function)
        && !group.equals(others);
  }

  /** Adds, to a finding that the node left some work undone, the goroutines that had stalled. */
  Optional<Finding> addStalledThreads(Finding undone) {
    List<StackGroup> stalled = threads().groups().stream().filter(threads()::isStalled).toList();
    return stalled.stream()
        .min(Comparator.comparing(group -> group.activity() == Activity.WAITS_FOR_LOCK))
        .map(
            group ->
                undone
                    .withMistake(undone.isProven() ? Mistake.STUCK : Mistake.UNPROVEN)
                    .and("At the end, %s had %s.".formatted(node, group.describe()))
                    .withRemedy((group.remedy() + " " + undone.remedy()).strip())
                    .withDetails(linesOf(stalled)));
  }

  private static List<String> linesOf(Collection<StackGroup> groups) {
    return groups.stream()
        .limit(MAX_SHOWN_GROUPS)
        .flatMap(group -> group.lines().stream())
        .toList();
  }

  private NodeThreads threads() {
    return new NodeThreads(record, node);
  }
}
