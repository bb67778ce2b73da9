package dev.glomers.explanation;

import dev.glomers.explanation.Explanation.Wait;
import dev.glomers.explanation.focus.Focus;
import dev.glomers.explanation.recording.Call;
import dev.glomers.explanation.recording.RecordedMessage;
import dev.glomers.simulation.network.ThreadDump;
import dev.glomers.simulation.network.ThreadDump.Activity;
import dev.glomers.simulation.network.ThreadDump.Stack;
import dev.glomers.support.text.Phrases;
import dev.glomers.workload.Gravity;
import dev.glomers.workload.evidence.SourceLine;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the threads that were blocked at the end of a run. */
final class Waits {
  private static final int MAX_PLACES = 4;

  /** A place at which threads wait. */
  private record Place(Activity activity, List<SourceLine> stack) {}

  private final Focus focus;

  /** The node whose threads are shown for each place: the one closest to the anomaly. */
  private final Map<Place, String> nodesByPlace = new LinkedHashMap<>();

  private final Map<Place, List<Stack>> stacksByPlace = new LinkedHashMap<>();

  Waits(Focus focus) {
    this.focus = focus;
    List<Map.Entry<String, ThreadDump>> dumps =
        new ArrayList<>(focus.run().transcript().threadDumps().entrySet());
    dumps.sort(
        Comparator.comparing(
                (Map.Entry<String, ThreadDump> dump) -> !blocksCallOfAnomaly(dump.getValue()))
            .thenComparing(dump -> focus.failingNode().filter(dump.getKey()::equals).isEmpty()));
    for (Map.Entry<String, ThreadDump> dump : dumps) {
      String node = dump.getKey();
      List<Stack> stacks = dump.getValue().stacks();
      stacks = stacks.stream().filter(stack -> stack.activity() != Activity.HAS_RETURNED).toList();
      Predicate<Stack> matters = concernsAnomaly(node).and(this::isSuspect);
      boolean hasLockWait = stacks.stream().filter(Waits::waitsForLock).anyMatch(matters);
      for (Stack stack : stacks) {
        Place place = new Place(stack.activity(), stack.origin().stack());
        // Any blocked thread may hold the lock. One that seems to run is reading stdin.
        boolean isShown = matters.test(stack) || (hasLockWait && stack.activity() != Activity.RUNS);
        if (isShown
            && !place.stack().isEmpty()
            && nodesByPlace.computeIfAbsent(place, unused -> node).equals(node)) {
          stacksByPlace.computeIfAbsent(place, unused -> new ArrayList<>()).add(stack);
        }
      }
    }
  }

  /**
   * Rejects the threads that began after the anomaly, or may await the reply to a later request. If
   * a client's reply is missing, the other waits of later threads still show what held it up.
   *
   * <p>A thread that has yet to read a reply of the run's last instant is rejected too, unless an
   * earlier request with the same cause is unanswered. The threads behind a queue or a ticker share
   * a cause, and the messages do not show whether such a request has timed out or is still awaited.
   */
  private Predicate<Stack> concernsAnomaly(String node) {
    Set<Long> unrelatedCauses = causesOfRequests(node, this::wasAnsweredInLastInstant);
    unrelatedCauses.removeAll(causesOfRequests(node, Waits::isUnanswered));
    // Later requests are added last, because they hide a wait whatever became of earlier ones.
    unrelatedCauses.addAll(
        causesOfRequests(node, request -> !focus.precedesEnd(request) && isUnanswered(request)));
    return stack -> {
      boolean beganInTime = causeOf(stack).map(focus::precedesEnd).orElse(true);
      boolean awaitsUnrelatedReply = unrelatedCauses.contains(stack.origin().causeId());
      return stack.activity() == Activity.WAITS_FOR_REPLY
          ? beganInTime && (focus.isReplyMissing() || !awaitsUnrelatedReply)
          : beganInTime || focus.isReplyMissing();
    };
  }

  private Set<Long> causesOfRequests(String node, Predicate<RecordedMessage> condition) {
    return focus.run().serverMessages().stream()
        .filter(sent -> sent.src().equals(node) && sent.isRequest() && condition.test(sent))
        .map(request -> request.origin().causeId())
        .collect(Collectors.toCollection(HashSet::new));
  }

  private static boolean isUnanswered(RecordedMessage request) {
    return request.reply().filter(RecordedMessage::hasArrived).isEmpty();
  }

  /**
   * Returns whether a request's reply arrived after the run's last message was sent. The run may
   * have ended before the node could read such a reply.
   */
  private boolean wasAnsweredInLastInstant(RecordedMessage request) {
    List<RecordedMessage> messages = focus.run().messages();
    RecordedMessage last = messages.get(messages.size() - 1);
    return request
        .reply()
        .filter(reply -> reply.hasArrived() && !reply.arrivedBefore(last))
        .isPresent();
  }

  /**
   * Returns whether a thread's wait may matter. Loops in the background sleep and receive all the
   * time, and a handler matters only if some reply is missing.
   */
  private boolean isSuspect(Stack stack) {
    boolean isReplyMissing = focus.isReplyMissing();
    return !stack.origin().stack().isEmpty()
        && switch (stack.activity()) {
          case WAITS_FOR_LOCK, WAITS_TO_SEND, WAITS_ON_NIL_CHANNEL, WAITS_FOR_REPLY ->
              isReplyMissing || focus.gravity() == Gravity.MISSING_DATA;
          case WAITS_TO_RECEIVE, WAITS_FOR_THREADS, WAITS_FOR_STAGE, SLEEPS, RUNS ->
              isReplyMissing && stack.isHandler() && !hasReplied(stack);
          case HAS_RETURNED -> false;
        };
  }

  /** Returns whether a node has a blocked thread that one of the anomaly's calls has led to. */
  private boolean blocksCallOfAnomaly(ThreadDump dump) {
    return dump.stacks().stream()
        .filter(this::isSuspect)
        .flatMap(stack -> causeOf(stack).stream())
        .flatMap(cause -> Stream.concat(Stream.of(cause), focus.run().causesOf(cause).stream()))
        .anyMatch(cause -> focus.calls().contains(new Call(cause)));
  }

  private boolean hasReplied(Stack stack) {
    return causeOf(stack).flatMap(RecordedMessage::reply).isPresent();
  }

  private Optional<RecordedMessage> causeOf(Stack stack) {
    return focus.run().message(stack.origin().causeId());
  }

  private static boolean waitsForLock(Stack stack) {
    return stack.activity() == Activity.WAITS_FOR_LOCK;
  }

  /** Returns the places, those with the fewest threads first: a queue forms behind a culprit. */
  List<Wait> describe() {
    List<Wait> waits = new ArrayList<>();
    Comparator<List<Stack>> suspectsFirst =
        Comparator.comparing(stacks -> !isSuspect(stacks.get(0)));
    stacksByPlace.entrySet().stream()
        .sorted(Map.Entry.comparingByValue(suspectsFirst.thenComparingInt(List::size)))
        .limit(MAX_PLACES)
        .forEachOrdered(
            entry -> {
              Place place = entry.getKey();
              String node = nodesByPlace.getOrDefault(place, "");
              String noun = place.activity() == Activity.WAITS_FOR_STAGE ? "request" : threadNoun();
              String waiters = Phrases.count(entry.getValue().size(), noun);
              String sentence =
                  "At the end, %s has %s %s.".formatted(node, waiters, describe(place.activity()));
              waits.add(new Wait(sentence, linesToCite(entry.getValue().get(0))));
            });
    return waits;
  }

  /**
   * A thread that merely might hold a lock is worth only one cited line, unless its lines are in
   * several files. The innermost line may then be in a library that all threads call.
   */
  private List<SourceLine> linesToCite(Stack stack) {
    List<SourceLine> lines = stack.origin().stack();
    boolean spansFiles = lines.stream().map(SourceLine::path).distinct().count() > 1;
    return isSuspect(stack) || spansFiles ? lines : lines.subList(0, 1);
  }

  /** Returns the handlers that owed a reply to one of some messages, but sent nothing. */
  List<Wait> describeSilentHandlers(List<RecordedMessage> shown) {
    Map<List<SourceLine>, Wait> byHandler = new LinkedHashMap<>();
    for (ThreadDump dump : focus.run().transcript().threadDumps().values()) {
      for (Stack stack : dump.stacks()) {
        List<SourceLine> handler = stack.origin().stack();
        boolean isSilent = stack.activity() == Activity.HAS_RETURNED && !hasReplied(stack);
        Optional<RecordedMessage> request = causeOf(stack).filter(RecordedMessage::isRequest);
        if (isSilent && !handler.isEmpty() && request.filter(shown::contains).isPresent()) {
          String sentence =
              "The %s handler of %s returned without sending anything."
                  .formatted(request.get().type(), request.get().dest());
          byHandler.putIfAbsent(handler, new Wait(sentence, handler));
        }
      }
    }
    return List.copyOf(byHandler.values());
  }

  private String describe(Activity activity) {
    return switch (activity) {
      case WAITS_FOR_LOCK -> "waiting for a lock";
      case WAITS_FOR_REPLY -> "waiting for a reply";
      case WAITS_TO_SEND -> "waiting to send on a channel";
      case WAITS_TO_RECEIVE -> "waiting to receive from a channel";
      case WAITS_ON_NIL_CHANNEL -> "waiting on a nil channel";
      case WAITS_FOR_THREADS -> "waiting for other " + threadNoun() + "s";
      case WAITS_FOR_STAGE -> "whose handler's stage has not completed";
      case SLEEPS -> "sleeping";
      case RUNS -> "running";
      case HAS_RETURNED -> "that has returned";
    };
  }

  /** Returns the word for a thread in the node's language. */
  String threadNoun() {
    return focus.run().hasGoSource() ? "goroutine" : "thread";
  }

  boolean hasActivity(Activity activity) {
    return stacksByPlace.keySet().stream().anyMatch(place -> place.activity() == activity);
  }
}
