package dev.glomers.guest.rust;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.glomers.guest.StdoutLine;
import dev.glomers.guest.wasm.Observations;
import dev.glomers.guest.wasm.TimeSlice;
import dev.glomers.simulation.network.Origin;
import dev.glomers.simulation.network.ThreadDump;
import dev.glomers.simulation.network.ThreadDump.Activity;
import dev.glomers.workload.evidence.SourceLine;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;

/**
 * Reads what {@code rust-observer.mjs} reports about one incarnation of a simulated Rust node. A
 * report is a JSON object with these fields:
 *
 * <ul>
 *   <li>{@code newStacks}: the stacks that no earlier report had, which are numbered from 0. A
 *       frame is the index of a function and an offset in the module.
 *   <li>{@code writers}: the number of a stack for each line that the step has written to stdout.
 *   <li>{@code slices}: the step's time slices, if a fault preempts threads. Each has a {@code
 *       thread}, and the number of a line of stdin as its {@code cause} if that is known. If it has
 *       ended in a {@code preemption}, it has that number and a {@code stack}.
 *   <li>{@code blocked}: after a dump, the number of each blocked thread's stack.
 *   <li>{@code end}: the {@code stack} on which the guest has ended, and {@code isMainThread}.
 * </ul>
 */
final class RustReports implements Observations {
  private static final JsonMapper MAPPER = new JsonMapper();

  private final RustSymbols symbols;
  private final List<RustStack> stacks = new ArrayList<>();
  private final Queue<RustStack> writers = new ArrayDeque<>();
  private JsonNode latest = MissingNode.getInstance();

  /** The ID of the packet in each line of stdin. */
  private final List<Long> inputIds = new ArrayList<>();

  RustReports(RustSymbols symbols) {
    this.symbols = symbols;
  }

  @Override
  public void addInput(long packetId) {
    inputIds.add(packetId);
  }

  @Override
  public void addReport(String json) {
    if (json.isEmpty()) {
      return;
    }
    try {
      latest = MAPPER.readTree(json);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
    for (JsonNode stack : latest.path("newStacks")) {
      List<RustStack.Frame> frames = new ArrayList<>();
      stack.forEach(at -> frames.add(symbols.frameAt(at.path(0).asInt(), at.path(1).asInt())));
      stacks.add(new RustStack(frames));
    }
    latest.path("writers").forEach(number -> writers.add(stacks.get(number.asInt())));
  }

  @Override
  public Optional<Origin> takeOriginOf(StdoutLine line) {
    // Text that is no message usually comes from a stray print statement.
    return Optional.ofNullable(writers.poll())
        .map(stack -> line.defect() == null ? stack.sendingLines() : stack.ownLines())
        .map(lines -> new Origin(Origin.NO_CAUSE, lines));
  }

  @Override
  public List<TimeSlice> timeSlices() {
    List<TimeSlice> slices = new ArrayList<>();
    latest.path("slices").forEach(slice -> slices.add(toTimeSlice(slice)));
    return slices;
  }

  private TimeSlice toTimeSlice(JsonNode slice) {
    long causeId = slice.has("cause") ? inputIds.get(slice.path("cause").asInt()) : Origin.NO_CAUSE;
    List<SourceLine> lines =
        slice.has("stack") ? stacks.get(slice.path("stack").asInt()).ownLines() : List.of();
    return new TimeSlice(
        slice.path("thread").asInt(), slice.path("preemption").asInt(), new Origin(causeId, lines));
  }

  @Override
  public List<SourceLine> linesOfExit() {
    return stackOfEnd().map(RustStack::ownLines).orElse(List.of());
  }

  @Override
  public boolean wouldSurvivePanic() {
    boolean isMainThread = latest.path("end").path("isMainThread").asBoolean();
    return stackOfEnd().filter(stack -> !isMainThread || stack.catchesPanic()).isPresent();
  }

  private Optional<RustStack> stackOfEnd() {
    return Optional.ofNullable(latest.get("end")).map(end -> stacks.get(end.path("stack").asInt()));
  }

  /** Any thread may be handling a message, except one that waits for the next message. */
  @Override
  public Optional<ThreadDump> threadDump() {
    List<ThreadDump.Stack> dumped = new ArrayList<>();
    for (JsonNode number : latest.path("blocked")) {
      RustStack stack = stacks.get(number.asInt());
      Activity activity = stack.activity();
      Origin origin = new Origin(Origin.NO_CAUSE, stack.waitingLines());
      if (!origin.stack().isEmpty()) {
        dumped.add(new ThreadDump.Stack(activity != Activity.RUNS, activity, origin));
      }
    }
    return dumped.isEmpty() ? Optional.empty() : Optional.of(new ThreadDump(dumped));
  }
}
