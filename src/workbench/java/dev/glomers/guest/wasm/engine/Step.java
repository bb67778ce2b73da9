package dev.glomers.guest.wasm.engine;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * The two messages of a step, in which one guest runs until it waits or ends. The engine's {@code
 * wire.mjs} reads and writes the same fields in the same order.
 */
public final class Step {
  /** The timeout of a guest that waits only for input. */
  public static final long NO_TIMEOUT = -1;

  private Step() {}

  /** What a request asks of the engine. */
  public enum Mode {
    RUN,
    /** Run, and report the threads that write or exit. A guest's first request decides this. */
    RUN_OBSERVED,
    /** Do not run the guest, which must be waiting, but report all its threads. */
    DUMP_THREADS
  }

  /**
   * Starts or resumes a guest.
   *
   * @param node the index of the node, counted from 0
   * @param incarnation if this number differs from the previous one, a new guest starts, which
   *     keeps the files of the node
   * @param preemptionProbability how likely the language's adapter is to switch threads at each
   *     point where it can; 0 disables preemption
   * @param interleaves whether threads switch as the fault "interleaving" says, rather than as
   *     "preemption" says
   * @param maxPreemptions after this many preemptions, the step goes on without any
   * @param randomSeed determines the preemptions, and all random numbers of a new guest
   * @param monotonicNanos the time on the guest's monotonic clock, which must be positive
   * @param wallClockNanos the time on the guest's wall clock, since 1970
   * @param stdin the input that has arrived since the previous step
   */
  @SuppressWarnings("ArrayRecordComponent") // Requests are never compared.
  public record Request(
      int node,
      int incarnation,
      double preemptionProbability,
      boolean interleaves,
      int maxPreemptions,
      long randomSeed,
      long monotonicNanos,
      long wallClockNanos,
      Mode mode,
      byte[] stdin) {
    public static Request dumpThreads(int node, int incarnation) {
      return new Request(node, incarnation, 0, false, 0, 0, 0, 0, Mode.DUMP_THREADS, new byte[0]);
    }

    /** Writes the request. A new number of the run makes the engine discard the node's files. */
    @SuppressWarnings("EnumOrdinal") // wire.mjs numbers the modes in the same order.
    void writeTo(DataOutputStream out, int run) throws IOException {
      out.writeInt(node);
      out.writeInt(run);
      out.writeInt(incarnation);
      out.writeDouble(preemptionProbability);
      out.writeBoolean(interleaves);
      out.writeInt(maxPreemptions);
      out.writeLong(randomSeed);
      out.writeLong(monotonicNanos);
      out.writeLong(wallClockNanos);
      out.writeInt(mode.ordinal());
      out.writeInt(stdin.length);
      out.write(stdin);
    }
  }

  /** The reason why a step has ended. After the first three, the guest can be resumed. */
  public enum Outcome {
    /** The guest waits for its timeout, and ignores input until then. */
    SLEEPS,
    /** The guest waits for input or for its timeout. */
    POLLS_STDIN,
    /** The guest waits inside a blocking read of stdin. */
    BLOCKS_ON_STDIN,
    EXITED,
    /** The guest has computed for too long without waiting. */
    SPINS,
    STACK_OVERFLOW,
    /** The guest has executed an illegal instruction, which is how some languages abort. */
    TRAPPED,
    /** The guest's files, or the contents of one of its streams, have reached their limit. */
    TOO_MUCH_DATA
  }

  /**
   * What a guest has done in a step.
   *
   * @param value the timeout of a waiting guest in nanoseconds, counted from the end of the step,
   *     or the status of a guest that has exited
   * @param elapsedNanos how far the guest's clocks have advanced during the step
   * @param memoryMib the size of the guest's memory, without the unused stacks of its threads
   * @param detail the text of a trap, or the name of the responsible function; may be empty
   * @param refusal the first request that the engine has refused the node during this run, and that
   *     a native process would be granted, such as "start a program"; empty if there is none
   * @param doubt the first reason why the node might crash or fail operations only because it is
   *     simulated, such as "could not create /tmp/logs/n0.log"; empty if there is none
   * @param sharingDoubt the same for a reason that can explain wrong data too, such as a lock file
   * @param observations the report of the language's adapter about the guest's threads; empty if
   *     there is none
   */
  @SuppressWarnings("ArrayRecordComponent") // Results are never compared.
  public record Result(
      Outcome outcome,
      long value,
      long elapsedNanos,
      int preemptionCount,
      int memoryMib,
      byte[] stdout,
      byte[] stderr,
      String detail,
      String refusal,
      String doubt,
      String sharingDoubt,
      String observations) {
    /** Returns the timeout of a waiting guest, or {@link #NO_TIMEOUT}. */
    public long timeoutNanos() {
      return value;
    }

    /** Returns the status of a guest that has {@linkplain Outcome#EXITED exited}. */
    public int exitStatus() {
      return (int) value;
    }

    /** Returns whether the guest has ended by itself, as a native process would. */
    public boolean hasEnded() {
      return outcome == Outcome.EXITED || outcome == Outcome.TRAPPED;
    }

    @SuppressWarnings("EnumOrdinal") // wire.mjs numbers the outcomes in the same order.
    static Result readFrom(DataInputStream in) throws IOException {
      return new Result(
          Outcome.values()[in.readInt()],
          /* value= */ in.readLong(),
          /* elapsedNanos= */ in.readLong(),
          /* preemptionCount= */ in.readInt(),
          /* memoryMib= */ in.readInt(),
          /* stdout= */ readBytes(in),
          /* stderr= */ readBytes(in),
          /* detail= */ readText(in),
          /* refusal= */ readText(in),
          /* doubt= */ readText(in),
          /* sharingDoubt= */ readText(in),
          /* observations= */ readText(in));
    }

    private static byte[] readBytes(DataInputStream in) throws IOException {
      byte[] bytes = new byte[in.readInt()];
      in.readFully(bytes);
      return bytes;
    }

    private static String readText(DataInputStream in) throws IOException {
      return new String(readBytes(in), StandardCharsets.UTF_8);
    }

    /** Stands for a step that the engine's watchdog has ended. */
    static Result spinningIn(String function) {
      return new Result(
          Outcome.SPINS, 0, 0, 0, 0, new byte[0], new byte[0], function, "", "", "", "");
    }
  }
}
