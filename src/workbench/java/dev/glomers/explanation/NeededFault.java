package dev.glomers.explanation;

import dev.glomers.explanation.focus.Focus;
import dev.glomers.explanation.recording.RecordedMessage;
import dev.glomers.explanation.recording.Transcript.FaultEvent;
import dev.glomers.simulation.Plan;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.world.CannotSimulateException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the fault to show for a failure that needs a fault, although the {@link Slice} shows none.
 * The rows then gain the exchange that a fault has touched and the sender's next step. If no fault
 * has touched a message, as when a clock jumps, they gain the fault itself.
 */
final class NeededFault {
  private final Focus focus;

  NeededFault(Focus focus) {
    this.focus = focus;
  }

  /** Returns whether a failed run passes without its faults. The answer costs one more run. */
  static boolean passesWithoutFaults(Simulation simulation, Run run) {
    Optional<Plan> plan = run.plan();
    if (plan.isEmpty() || plan.get().faults().isEmpty()) {
      return false;
    }
    Plan withoutFaults = new Plan(List.of(), plan.get().operations());
    try {
      return simulation.testing(withoutFaults.applyTo(simulation.test())).run(run.seed()).valid();
    } catch (CannotSimulateException e) {
      return false;
    }
  }

  /** Returns whether some messages and their rows show any fault. */
  static boolean isShown(List<RecordedMessage> messages, List<Row> rows) {
    return messages.stream().anyMatch(NeededFault::isTouched)
        || rows.stream()
            .anyMatch(row -> row instanceof Row.FaultEdge || row instanceof Row.NodeEvent);
  }

  private static boolean isTouched(RecordedMessage message) {
    return message.wasDropped()
        || message.longestDelay().isNotable(/* wasOvertaken= */ false)
        || message.waitInService().isNotable(/* wasOvertaken= */ false);
  }

  /**
   * Adds the touched exchange that is closest to the anomaly, and its sender's next message to the
   * same receiver, which is often a retry.
   */
  List<RecordedMessage> addTouchedExchange(List<RecordedMessage> slice) {
    Optional<RecordedMessage> request =
        focus.serverMessages().stream()
            .filter(message -> isTouched(message) || message.waitInService().nanos() > 0)
            .max(byRelevance())
            .map(touched -> touched.request().orElse(touched));
    Optional<RecordedMessage> next = request.flatMap(this::findNextStep);
    return Stream.of(
            slice, request.map(RecordedMessage::exchange).orElse(List.of()), next.stream().toList())
        .flatMap(List::stream)
        .distinct()
        .sorted(Comparator.comparingLong(RecordedMessage::id))
        .toList();
  }

  /** A write that has taken effect, but whose reply is lost or late, misleads its sender most. */
  private Comparator<RecordedMessage> byRelevance() {
    return Comparator.comparing(this::isCausedByCallOfAnomaly)
        .thenComparing(touched -> !focus.isAboutAnotherKey(touched))
        .thenComparing(touched -> !touched.request().orElse(touched).type().equals("read"))
        .thenComparing(
            touched -> touched.request().orElse(touched).hasArrived() && !touched.isError())
        .thenComparingLong(
            touched -> touched.arrivedNanos() - touched.request().orElse(touched).sentNanos());
  }

  private boolean isCausedByCallOfAnomaly(RecordedMessage message) {
    RecordedMessage firstCause = focus.run().firstCauseOf(message);
    return focus.calls().stream().anyMatch(call -> call.request().equals(firstCause));
  }

  private Optional<RecordedMessage> findNextStep(RecordedMessage request) {
    RecordedMessage firstCause = focus.run().firstCauseOf(request);
    return focus.serverMessages().stream()
        .filter(later -> later.id() > request.id() && later.src().equals(request.src()))
        .filter(later -> later.dest().equals(request.dest()))
        .filter(
            later ->
                !firstCause.isFromClient() || focus.run().firstCauseOf(later).equals(firstCause))
        .findFirst();
  }

  /** Adds the last fault that began before the anomaly, preferably at its node, and its end. */
  List<Row> addFaultItself(List<Row> rows) {
    List<FaultEvent> events =
        focus.run().transcript().faultEvents().stream()
            .filter(event -> event.timeNanos() <= focus.endNanos())
            .toList();
    Optional<FaultEvent> start =
        events.stream()
            .filter(FaultEvent::isStart)
            .max(
                Comparator.comparing(this::namesFailingNode)
                    .thenComparingLong(FaultEvent::timeNanos));
    List<Row> result = new ArrayList<>();
    if (start.isPresent()) {
      events.stream()
          .skip(events.indexOf(start.get()))
          .filter(event -> event.fault().equals(start.get().fault()))
          .limit(2)
          .forEach(event -> result.add(new Row.FaultEdge(event)));
    }
    result.addAll(rows);
    result.sort(Comparator.comparingLong(Row::timeNanos));
    return result;
  }

  private boolean namesFailingNode(FaultEvent event) {
    return focus
        .failingNode()
        .filter(List.of(event.text().split("[^\\w.-]+"))::contains)
        .isPresent();
  }
}
