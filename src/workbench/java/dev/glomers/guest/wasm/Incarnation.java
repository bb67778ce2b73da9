package dev.glomers.guest.wasm;

import dev.glomers.guest.LineSplitter;
import dev.glomers.guest.StderrBuffer;
import dev.glomers.guest.StderrErrors;
import dev.glomers.protocol.wire.Codec;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.Queue;

/** The state of a {@link WasmNode} that a kill discards: mostly its guest's three streams. */
final class Incarnation {
  final long startNanos;
  final LineSplitter stdout = new LineSplitter(Codec.MAX_LINE_BYTES);
  final LineSplitter stderr = new LineSplitter(LineSplitter.MAX_LOG_LINE_BYTES);
  final StderrErrors errors = new StderrErrors();
  final StderrBuffer stderrBuffer;
  final Observations observations;

  /** Whether the engine has a guest for this incarnation, and that guest has not ended. */
  boolean isInstantiated;

  /** The lines for stdin that no step has taken yet. */
  private final Queue<byte[]> input = new ArrayDeque<>();

  /** Whether a step has taken the first line, which is {@code init}. */
  private boolean hasReceivedInit;

  Incarnation(long startNanos, WasmLanguage language) {
    this.startNanos = startNanos;
    stderrBuffer = new StderrBuffer(language);
    observations = language.newObservations();
  }

  void addInput(byte[] line) {
    input.add(line);
  }

  boolean hasInput() {
    return !input.isEmpty();
  }

  /**
   * Removes and returns the input for a step. The line with {@code init} comes alone. Otherwise a
   * node with a thread for each message might handle a peer's message before it knows its own ID.
   */
  byte[] takeInput() {
    if (!hasReceivedInit && hasInput()) {
      hasReceivedInit = true;
      return input.remove();
    }
    ByteArrayOutputStream lines = new ByteArrayOutputStream();
    input.forEach(lines::writeBytes);
    input.clear();
    return lines.toByteArray();
  }
}
