package dev.glomers.explanation.recording;

import dev.glomers.simulation.Run;
import dev.glomers.simulation.network.Origin;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.network.ThreadDump;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A finished run with its messages linked to each other: each reply to its request by their IDs,
 * and each message of a simulated node to the message that caused it. All lists are in the order of
 * sending.
 */
public final class RecordedRun {
  /**
   * Identifies a request. Some nodes use one {@code msg_id} for requests to several peers, and a
   * store also answers a request without a {@code msg_id}.
   */
  private record RequestId(String sender, String receiver, @Nullable Long msgId) {
    static RequestId of(String sender, String receiver, @Nullable Long msgId) {
      // Any node may reply to a client, for example the leader to which its request was forwarded.
      return new RequestId(sender, Packet.isClient(sender) ? "" : receiver, msgId);
    }
  }

  private final Run run;
  private final Transcript transcript;
  private final List<RecordedMessage> serverMessages = new ArrayList<>();
  private final List<Call> calls = new ArrayList<>();
  private final List<RecordedMessage> firstCausesById = new ArrayList<>();

  /** The requests with each ID. Only a node that reuses or omits IDs has more than one. */
  private final Map<RequestId, List<RecordedMessage>> requestsById = new HashMap<>();

  public RecordedRun(Run run, Transcript transcript) {
    this.run = run;
    this.transcript = transcript;
    for (RecordedMessage message : messages()) {
      if (message.isBetweenServers()) {
        serverMessages.add(message);
      }
      if (!linkToRequest(message) && (message.msgId() != null || message.isToService())) {
        addRequest(message);
      }
      firstCausesById.add(causeOf(message).map(this::firstCauseOf).orElse(message));
    }
  }

  /** Links a reply to its request, and returns whether the message is a reply. */
  private boolean linkToRequest(RecordedMessage reply) {
    List<RecordedMessage> requests =
        requestsById.get(RequestId.of(reply.dest(), reply.src(), reply.inReplyTo()));
    if (requests == null) {
      return false;
    }
    // The last request stays in the list, so that a second reply to it is recognized too.
    while (requests.size() > 1
        && (requests.get(0).reply().isPresent() || !requests.get(0).hasArrived())) {
      requests.remove(0);
    }
    reply.linkTo(requests.get(0));
    return true;
  }

  private void addRequest(RecordedMessage request) {
    RequestId id = RequestId.of(request.src(), request.dest(), request.msgId());
    // A node may forward a client's request in the client's name. That copy is no new call.
    if (request.isFromClient() && !requestsById.containsKey(id)) {
      calls.add(new Call(request));
    }
    requestsById.computeIfAbsent(id, unused -> new ArrayList<>(1)).add(request);
  }

  public Run run() {
    return run;
  }

  public Transcript transcript() {
    return transcript;
  }

  public List<RecordedMessage> messages() {
    return transcript.messages();
  }

  /** Returns the message with an ID, unless the ID is negative or was not recorded. */
  public Optional<RecordedMessage> message(long id) {
    return id >= 0 && id < messages().size()
        ? Optional.of(messages().get((int) id))
        : Optional.empty();
  }

  /** Returns the messages that have no client at either end. */
  public List<RecordedMessage> serverMessages() {
    return serverMessages;
  }

  /** Returns the clients' calls, including {@code init} and {@code topology}. */
  public List<Call> calls() {
    return calls;
  }

  /**
   * Returns the message that led to a message: the request of a reply, or else the message that the
   * sending code was handling.
   */
  public Optional<RecordedMessage> causeOf(RecordedMessage message) {
    return message.request().or(() -> message(message.origin().causeId()));
  }

  /** Returns the chain of causes of a message, from the direct cause to the first one. */
  public List<RecordedMessage> causesOf(RecordedMessage message) {
    List<RecordedMessage> causes = new ArrayList<>();
    Optional<RecordedMessage> cause = causeOf(message);
    while (cause.isPresent()) {
      causes.add(cause.get());
      cause = causeOf(cause.get());
    }
    return causes;
  }

  /**
   * Returns the message that began a message's chain of causes, which may be the message itself.
   */
  public RecordedMessage firstCauseOf(RecordedMessage message) {
    return firstCausesById.get((int) message.id());
  }

  /** Returns the request, such as {@code topology}, that told a node to whom it should send. */
  public Optional<Call> setUpOf(String node) {
    return calls.stream()
        .filter(call -> call.node().equals(node) && call.request().operation().isEmpty())
        .filter(call -> !call.type().equals("init"))
        .findFirst();
  }

  /** Returns when the incarnation began that a node had at some time. */
  public long lastStartNanos(String node, long timeNanos) {
    return transcript.transitions().stream()
        .filter(start -> start.name().equals("started") && start.node().equals(node))
        .mapToLong(Transcript.Transition::timeNanos)
        .filter(startNanos -> startNanos <= timeNanos)
        .max()
        .orElse(0);
  }

  /** Returns for how long the test kept a node paused between two points in time. */
  public long pausedNanos(String node, long fromNanos, long toNanos) {
    long pausedNanos = 0;
    boolean isPaused = false;
    for (Transcript.Transition transition : transcript.transitions()) {
      if (transition.node().equals(node) && isPaused != transition.name().equals("paused")) {
        // A pause adds all the time that remains, and its end takes the rest off again.
        long remainingNanos = Math.max(0, toNanos - Math.max(fromNanos, transition.timeNanos()));
        isPaused = !isPaused;
        pausedNanos += isPaused ? remainingNanos : -remainingNanos;
      }
    }
    return pausedNanos;
  }

  /** Returns whether the nodes have reported which of their code sent their messages. */
  public boolean hasOrigins() {
    return messages().stream().anyMatch(message -> message(message.origin().causeId()).isPresent());
  }

  /** Returns whether the source lines of the nodes' messages or threads are known to be Go. */
  public boolean hasGoSource() {
    Stream<Origin> ofThreads =
        transcript.threadDumps().values().stream()
            .flatMap(dump -> dump.stacks().stream())
            .map(ThreadDump.Stack::origin);
    return Stream.concat(ofThreads, messages().stream().map(RecordedMessage::origin))
        .flatMap(origin -> origin.stack().stream())
        .anyMatch(line -> line.path().endsWith(".go"));
  }
}
