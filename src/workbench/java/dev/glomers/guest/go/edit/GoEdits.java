package dev.glomers.guest.go.edit;

import dev.glomers.guest.wasm.binary.WasmBinary;
import java.util.List;
import java.util.Optional;

/**
 * Applies the edits to a module, and says what the module still lacks. A module is deterministic
 * without any edit, but each edit that cannot be applied has a price:
 *
 * <ul>
 *   <li>Without {@link GoSystemCalls}, a node that uses {@code signal.Notify} gets no verdict, and
 *       {@code os.Getpid} puts duplicate IDs in doubt. {@code runtime.NumCPU} returns 1, which can
 *       fail a node that is correct on a larger machine.
 *   <li>Without {@link GoRefusals}, a refused program, connection, time zone or variable is noticed
 *       only if the node exits with Go's error. Otherwise the run's verdict counts.
 *   <li>Without {@link GoPreemption}, which also applies {@link GoInterleaving}, the faults {@code
 *       preemption} and {@code interleaving} are refused.
 *   <li>Without {@link GoObservation}, an explanation has only the source lines of a panic.
 *   <li>Without {@link GoJumps}, the module runs more slowly.
 * </ul>
 *
 * @param preemptionObstacle why the goroutines cannot be preempted, or empty if they can
 * @param observationObstacle why the goroutines cannot be observed, or empty if they can
 * @param mayHaveFixedProcessId whether {@code os.Getpid} may be used, and returns a constant
 */
public record GoEdits(
    Optional<String> preemptionObstacle,
    Optional<String> observationObstacle,
    boolean mayHaveFixedProcessId) {
  /**
   * The flags of {@code go build} that keep the edited functions from being inlined. A module
   * records only its last {@code -gcflags}, so the one that {@link GoSystemCalls} looks for is
   * last.
   */
  public static final List<String> BUILD_FLAGS =
      List.of("-gcflags=net=-l", "-gcflags=os/exec=-l", GoSystemCalls.KEEP_SYSTEM_CALLS);

  public static GoEdits applyTo(WasmBinary module) {
    boolean hasKnownAbi = GoAbi.isKnown(module);
    Optional<String> preemptionObstacle = GoPreemption.findObstacle(module);

    // This edit reads the prologues, which the last three edits change.
    if (preemptionObstacle.isEmpty()) {
      GoPreemption.addTo(module);
    }
    boolean hasReplacedGetpid = false;
    if (hasKnownAbi) {
      GoSystemCalls.endSignalLoops(module);
      GoSystemCalls.raiseProcessorCount(module);
      hasReplacedGetpid = GoSystemCalls.replaceGetpid(module);
      GoJumps.threadAll(module);
      GoRefusals.addTo(module);
      GoObservation.addTo(module);
    }
    String unknownAbi =
        module.hasFunctionNames()
            ? "Glomers does not know how this version of Go calls its functions"
            : "this module has no function names; build it without -ldflags=-s";
    return new GoEdits(
        preemptionObstacle,
        hasKnownAbi ? Optional.empty() : Optional.of(unknownAbi),
        !hasReplacedGetpid && GoSystemCalls.mayCallGetpid(module));
  }
}
