package dev.glomers.guest.wasm;

import dev.glomers.guest.Quotes;
import dev.glomers.guest.StdoutLine;
import dev.glomers.guest.wasm.engine.Step;
import dev.glomers.history.Anomaly;
import dev.glomers.simulation.world.CannotSimulateException;
import dev.glomers.workload.Gravity;
import dev.glomers.workload.catalog.AnomalyKinds;
import dev.glomers.workload.evidence.SourceLine;
import dev.glomers.workload.evidence.StderrExcerpt;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Recognizes the behavior that may work natively, but that a WebAssembly guest cannot show. Such a
 * run must end without a verdict, because a correct node must never be called invalid.
 */
final class WasmLimits {
  /** More messages between servers than the real Maelstrom can deliver. */
  static final int MAX_MESSAGES_PER_SECOND = 100_000;

  /** The memory of all nodes of a run together. Several runs may be in progress at once. */
  static final int MAX_CLUSTER_MEMORY_MIB = 2048;

  private WasmLimits() {}

  /**
   * Throws if a step has ended because of a limit, rather than by waiting, exiting or panicking.
   */
  static void checkStep(String node, Step.Result step, WasmLanguage source) {
    LanguageLimits language = source.limits();
    String place = describePlace(step.detail(), source);
    switch (step.outcome()) {
      case SLEEPS, POLLS_STDIN, EXITED, TRAPPED -> {}
      case BLOCKS_ON_STDIN -> {
        if (language.blockingReadProblem().isPresent()) {
          throw limit(
              node
                  + " reads stdin in blocking mode, which "
                  + language.blockingReadProblem().get());
        }
      }
      case SPINS ->
          throw limit(
              ("%s keeps running%s without ever waiting, as %s does. A simulated node has one"
                      + " processor, so it reads no input meanwhile")
                  .formatted(node, place, language.typicalBusyLoop()));
      case STACK_OVERFLOW ->
          throw limit(
              "%s overflowed its stack%s. The recursion is endless, or too deep for WebAssembly"
                  .formatted(node, place));
      case TOO_MUCH_DATA ->
          throw limit(
              "%s has more data in its files or pipes%s than the simulator keeps"
                  .formatted(node, place));
    }
  }

  /** The detail is the name of a function, which a tab and its location may follow. */
  private static String describePlace(String detail, WasmLanguage source) {
    if (detail.isEmpty()) {
      return "";
    }
    String[] nameAndLocation = detail.split("\t", 2);
    Optional<SourceLine> line =
        nameAndLocation.length == 2 ? source.findFunction(nameAndLocation[1]) : Optional.empty();
    return " in "
        + Quotes.abbreviate(nameAndLocation[0])
        + line.map(at -> " (" + at + ")").orElse("");
  }

  /** Throws if a guest has exited or trapped only because it runs in WebAssembly. */
  static void checkExit(
      String node, Step.Result step, StderrExcerpt excerpt, LanguageLimits language) {
    if (language.outOfMemory().matcher(excerpt.headline()).find()) {
      String place = excerpt.context().stream().findFirst().map(frame -> " " + frame).orElse("");
      throw limit(
          "%s ran out of memory%s. A simulated node may use %d MiB"
              .formatted(node, place.startsWith(" in ") ? place : "", WasmModule.MAX_MEMORY_MIB));
    }
    // A trap that follows a panic is an abort, which would end a native process too.
    if (step.outcome() == Step.Outcome.TRAPPED && !excerpt.isError()) {
      // A stack in linear memory has no guard page, so it overflows beyond the end of the memory.
      String cause =
          step.detail().contains("memory access out of bounds")
              ? ". Its stack may have overflowed, through deep recursion or a huge local variable"
              : "";
      throw limit(node + " stopped with a trap of the engine (" + step.detail() + ")" + cause);
    }
  }

  /** Returns why a guest may have ended only because it is simulated, or else "". */
  static String doubtAboutExit(
      Step.Result step, StderrExcerpt excerpt, LanguageLimits language, Observations observations) {
    if (language.missingFeature().matcher(excerpt.headline()).find()) {
      return "used a feature that WebAssembly lacks";
    }
    return step.outcome() == Step.Outcome.TRAPPED && observations.wouldSurvivePanic()
        ? "panicked in a thread or task, without which a native process would carry on"
        : "";
  }

  /**
   * Throws if a node was refused a request. A native process may have acted on another answer, so
   * neither a failure nor a pass says anything about it.
   *
   * @param refusal the node's {@linkplain Step.Result#refusal refusal}
   */
  static void checkRefusal(String node, String refusal) {
    if (!refusal.isEmpty()) {
      throw limit(
          node + " tried to " + Quotes.abbreviate(refusal) + ", which a simulated node cannot do");
    }
  }

  /**
   * Throws if a run may have failed only because the {@link LoopThrottle} has delayed a loop that
   * was not endless. A delay can make an operation fail, but it excuses no wrong data.
   */
  static void checkThrottledLoop(StdoutLine example, List<Anomaly> anomalies) {
    List<Anomaly> failures = anomalies.stream().filter(anomaly -> !anomaly.isWeakness()).toList();
    if (!failures.isEmpty()
        && failures.stream()
            .allMatch(anomaly -> AnomalyKinds.gravityOf(anomaly) == Gravity.FAILED_OPERATION)) {
      throw limit(
          ("the nodes were in a message storm: %s repeated this message to %s over and over"
                  + " while a client waited: %s. The simulator delayed the repetitions, and that"
                  + " may be why an operation failed. Sleep before each retry")
              .formatted(example.src(), example.dest(), Quotes.abbreviate(example.body())));
    }
  }

  static CannotSimulateException messageStorm(StdoutLine example) {
    return limit(
        ("the nodes are in a message storm: they sent more than %,d messages in one simulated"
                + " second, such as this one from %s to %s: %s. Look for a message that is forwarded or"
                + " retried without end")
            .formatted(
                MAX_MESSAGES_PER_SECOND,
                example.src(),
                example.dest(),
                Quotes.abbreviate(example.body())));
  }

  static CannotSimulateException nodeOutOfMemory() {
    return limit(
        "a node ran out of memory. A simulated node may use " + WasmModule.MAX_MEMORY_MIB + " MiB");
  }

  static CannotSimulateException clusterOutOfMemory() {
    return limit(
        "the nodes ran out of memory. Together they may use " + MAX_CLUSTER_MEMORY_MIB + " MiB");
  }

  static CannotSimulateException engineFailed(IOException failure) {
    return limit(String.valueOf(failure.getMessage()));
  }

  static CannotSimulateException limit(String reason) {
    return new CannotSimulateException(
        reason + ".",
        "This is no verdict on the node: test its native executable with glomers test.");
  }
}
