package dev.glomers.guest.go;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.glomers.guest.StdoutLine;
import dev.glomers.guest.wasm.Observations;
import dev.glomers.guest.wasm.TimeSlice;
import dev.glomers.simulation.network.Origin;
import dev.glomers.simulation.network.ThreadDump;
import dev.glomers.workload.evidence.SourceLine;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Reads what {@code go-observer.mjs} reports about one incarnation of a simulated Go node. A report
 * is a JSON object with four lists:
 *
 * <ul>
 *   <li>{@code newStacks}: the stacks that no earlier report had. They are numbered from 0.
 *   <li>{@code writers}: a goroutine for each line that the step has written to stdout.
 *   <li>{@code goroutines}: the goroutine that has exited, or all goroutines after a dump. A dump
 *       also has the handlers that sent nothing, in the state {@code returned}.
 *   <li>{@code slices}: the step's time slices, if a fault preempts goroutines. Each has a {@code
 *       thread} and a {@code cause}. If it has ended in a {@code preemption}, it has that number
 *       and a {@code stack}.
 * </ul>
 *
 * <p>A goroutine has the number of its {@code stack}, its {@code state}, and as its {@code cause}
 * the number of a line of stdin, or -1. A module whose runtime cannot be read reports only a {@code
 * problem}.
 */
final class ObserverReports implements Observations {
  private static final JsonMapper MAPPER = new JsonMapper();

  /**
   * A reported stack.
   *
   * @param sendingLines the lines to cite for a message that is sent from this stack
   * @param callerLines the same, if the first of those lines turns out to write all messages
   */
  private record KnownStack(
      GoStack stack, List<SourceLine> sendingLines, List<SourceLine> callerLines) {}

  private final GoSourceTree sources;
  private final List<KnownStack> stacks = new ArrayList<>();

  /** The ID of the packet in each line of stdin. */
  private final List<Long> inputIds = new ArrayList<>();

  /** The writers of the lines that have not been handled yet. */
  private final Queue<JsonNode> writers = new ArrayDeque<>();

  private final List<JsonNode> goroutines = new ArrayList<>();
  private final List<TimeSlice> slices = new ArrayList<>();

  /** The own line that has written the first message, which is the reply to init. */
  private @Nullable SourceLine firstWritingLine;

  ObserverReports(GoSourceTree sources) {
    this.sources = sources;
  }

  @Override
  public void addInput(long packetId) {
    inputIds.add(packetId);
  }

  @Override
  public void addReport(String json) {
    slices.clear();
    if (json.isEmpty()) {
      return;
    }
    try {
      JsonNode report = MAPPER.readTree(json);
      if (report.has("problem")) {
        Observations.warnOfMissingLines(report.path("problem").asText());
      }
      report.path("newStacks").forEach(this::addStack);
      report.path("writers").forEach(writers::add);
      report.path("goroutines").forEach(goroutines::add);
      report.path("slices").forEach(slice -> slices.add(toTimeSlice(slice)));
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  private TimeSlice toTimeSlice(JsonNode slice) {
    List<SourceLine> lines = slice.has("stack") ? stackOf(slice).stack().ownLines() : List.of();
    return new TimeSlice(
        slice.path("thread").asInt(),
        slice.path("preemption").asInt(),
        new Origin(causeOf(slice), lines));
  }

  @Override
  public List<TimeSlice> timeSlices() {
    return slices;
  }

  private void addStack(JsonNode json) {
    GoStack stack = new GoStack(frames(json.path("frames")), frames(json.path("goStatement")));
    // If a handler returns an error, the library replies after the handler has left the stack.
    List<GoFrame> handler = frames(json.path("handler"));
    // The goroutine of "go node.Send(...)" runs only the library, and has no handler.
    List<GoFrame> substitute = handler.isEmpty() ? stack.goStatement() : handler;
    GoStack sender = stack.hasOwnCode() ? stack : new GoStack(substitute, List.of());
    stacks.add(
        new KnownStack(
            stack,
            sender.sendingLines(/* isSharedWriter= */ false),
            sender.sendingLines(/* isSharedWriter= */ true)));
  }

  private List<GoFrame> frames(JsonNode array) {
    List<GoFrame> frames = new ArrayList<>();
    for (JsonNode frame : array) {
      SourceLine line = new SourceLine(frame.path("file").asText(), frame.path("line").asInt());
      frames.add(new GoFrame(frame.path("name").asText(), line).locatedIn(sources));
    }
    return frames;
  }

  @Override
  public Optional<Origin> takeOriginOf(StdoutLine line) {
    JsonNode writer = writers.poll();
    if (writer == null) {
      return Optional.empty();
    }
    KnownStack known = stackOf(writer);
    List<SourceLine> lines = known.sendingLines();
    if (line.defect() != null && known.stack().hasOwnCode()) {
      lines = known.stack().ownLines(); // Such text usually comes from a stray print statement.
    } else if (!lines.isEmpty()
        && (firstWritingLine == null || firstWritingLine.equals(lines.get(0)))) {
      firstWritingLine = lines.get(0);
      lines = known.callerLines();
    }
    return Optional.of(new Origin(causeOf(writer), lines));
  }

  @Override
  public List<SourceLine> linesOfExit() {
    return goroutines.isEmpty() ? List.of() : stackOf(goroutines.get(0)).stack().ownLines();
  }

  @Override
  public Optional<ThreadDump> threadDump() {
    List<ThreadDump.Stack> dumped = new ArrayList<>();
    for (JsonNode goroutine : goroutines) {
      GoStack stack = stackOf(goroutine).stack();
      if (goroutine.path("state").asText().equals("returned")) {
        Origin handler = new Origin(causeOf(goroutine), stackOf(goroutine).sendingLines());
        dumped.add(
            new ThreadDump.Stack(/* isHandler= */ true, ThreadDump.Activity.HAS_RETURNED, handler));
      } else if (stack.hasOwnCode()) {
        dumped.add(
            new ThreadDump.Stack(
                goroutine.path("isHandler").asBoolean() || stack.isHandlerOfLibrary(),
                stack.activity(goroutine.path("state").asText()),
                new Origin(causeOf(goroutine), stack.ownLines())));
      }
    }
    return goroutines.isEmpty() ? Optional.empty() : Optional.of(new ThreadDump(dumped));
  }

  private KnownStack stackOf(JsonNode goroutine) {
    return stacks.get(goroutine.path("stack").asInt());
  }

  private long causeOf(JsonNode goroutine) {
    int inputLine = goroutine.path("cause").asInt();
    return inputLine < 0 ? Origin.NO_CAUSE : inputIds.get(inputLine);
  }
}
