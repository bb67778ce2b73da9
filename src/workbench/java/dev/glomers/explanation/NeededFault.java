package dev.glomers.explanation;

import dev.glomers.explanation.focus.Focus;
import dev.glomers.explanation.recording.RecordedMessage;
import dev.glomers.simulation.Plan;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.world.CannotSimulateException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the effect to show for a failure that needs a fault, although the {@link Slice} shows no
 * effect of one. The rows then gain the exchange that a fault has touched and the sender's next
 * step.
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

  /** Returns whether the effect of a fault is evident from some messages, or is an outage. */
  static boolean isShown(Focus focus, List<RecordedMessage> messages) {
    return messages.stream().anyMatch(NeededFault::isTouched)
        || focus.run().transcript().transitions().stream()
            .filter(transition -> transition.timeNanos() <= focus.endNanos())
            .anyMatch(transition -> !transition.name().equals("started"));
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
}
