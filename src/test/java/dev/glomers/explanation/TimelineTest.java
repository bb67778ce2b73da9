package dev.glomers.explanation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.explanation.corpus.Bug;
import dev.glomers.explanation.corpus.ScriptedBug;
import dev.glomers.explanation.corpus.ScriptedBug.ClientRequest;
import dev.glomers.explanation.fact.Fact;
import dev.glomers.explanation.recording.RecordedMessage;
import dev.glomers.explanation.recording.Transcript;
import dev.glomers.part.Figures;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.network.Origin;
import dev.glomers.simulation.network.Preemption;
import dev.glomers.workload.evidence.SourceLine;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which preemptions are shown if a node has received a value from a peer, and lost it. */
class TimelineTest {
  private final Map<String, List<Integer>> valuesByNode = new HashMap<>();
  private final Transcript transcript = new Transcript();
  private Run run;
  private RecordedMessage lostCopy;

  @BeforeEach
  void loseAValue() {
    Bug bug = new ScriptedBug("broadcast", 2, this::keepOnlyValuesOfClients);
    run = bug.simulation(bug.test()).run(1, transcript);
    Fact received =
        explain().facts().stream()
            .filter(fact -> fact.kind() == Fact.Kind.VALUE_RECEIVED)
            .findFirst()
            .orElseThrow();
    lostCopy = transcript.messages().get(received.messageIds().get(0).intValue());
  }

  private void keepOnlyValuesOfClients(ClientRequest request) {
    List<Integer> values = valuesByNode.computeIfAbsent(request.nodeId(), id -> new ArrayList<>());
    if (request.type().equals("broadcast")) {
      values.add(request.field("message").asInt());
      request.sendToPeers("'type':'copy','message':" + request.field("message"));
    }
    request.acknowledge(request.type().equals("read") ? ",'messages':" + values : "");
  }

  /** A sender's race can give two values one ID, so that a correct receiver drops one of them. */
  @Test
  void lessRelevantPreemptionsOfTheReceiverDoNotHideThatOfTheSender() {
    preemptSenderAt(23);
    IntStream.rangeClosed(1, 6).forEach(this::preemptReceiverAt);

    assertThat(preemptedLines()).containsExactly(23);
  }

  @Test
  void threadIsNotNamedAfterARequestThatWasAnsweredEarlier() {
    long initId =
        transcript.messages().stream()
            .filter(
                message -> message.type().equals("init") && message.dest().equals(lostCopy.dest()))
            .findFirst()
            .orElseThrow()
            .id();
    transcript.preempted(
        new Preemption(
            lostCopy.arrivedNanos(), lostCopy.dest(), at(lostCopy.id(), 1), List.of(initId)));

    assertThat(explain().rows())
        .anyMatch(row -> row.text().endsWith("'s copy and runs another thread"));
  }

  private void preemptReceiverAt(int line) {
    transcript.preempted(
        new Preemption(
            lostCopy.arrivedNanos(), lostCopy.dest(), at(lostCopy.id(), line), List.of()));
  }

  /** The client's request is shown too, so this preemption outranks that of the receiver. */
  private void preemptSenderAt(int line) {
    List<Long> requestIds =
        transcript.messages().stream()
            .filter(
                message -> message.isFromClient() && message.numbers().equals(lostCopy.numbers()))
            .map(RecordedMessage::id)
            .toList();
    transcript.preempted(
        new Preemption(
            lostCopy.sentNanos(), lostCopy.src(), at(Origin.NO_CAUSE, line), requestIds));
  }

  private static Origin at(long causeId, int line) {
    return new Origin(causeId, List.of(new SourceLine("main.go", line)));
  }

  private List<Integer> preemptedLines() {
    return explain().rows().stream()
        .filter(row -> row.text().contains(" preempts "))
        .map(row -> row.stack().get(0).number())
        .toList();
  }

  private Explanation explain() {
    return Explainer.explain(run, transcript, Figures.NONE).orElseThrow();
  }
}
