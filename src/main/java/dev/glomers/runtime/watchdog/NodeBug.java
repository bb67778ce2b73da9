package dev.glomers.runtime.watchdog;

/**
 * A mistake in a challenge's use of the runtime, with the way to fix it. A real node logs the
 * mistake and continues. The simulator ends the run, even if the challenge catches this exception.
 */
public final class NodeBug extends IllegalStateException {
  private static final long serialVersionUID = 1L;

  /** The kinds of mistakes. */
  public enum Kind {
    /** The challenge made the event loop wait. */
    BLOCKED,
    /** A request's handler returned something other than a record or a stage of a record. */
    NOT_A_REPLY,
    /** The challenge did something that ends the process of a real node. */
    EXITED,

    /** The challenge threw an exception while it started. */
    START_FAILED
  }

  private final Kind kind;
  private final String observation;
  private final String remedy;

  public NodeBug(Kind kind, String observation, String remedy) {
    super(observation + ". " + remedy);
    this.kind = kind;
    this.observation = observation;
    this.remedy = remedy;
  }

  /** Returns the bug of a challenge that is calling {@code System.exit} or one of its relatives. */
  public static NodeBug ofExit(NodeStack stack) {
    return new NodeBug(
        Kind.EXITED,
        "the call of exit()" + stack.atUserLine() + " ends the node's process",
        "To refuse a request, throw an RpcException.");
  }

  public static NodeBug ofStart(RuntimeException failure) {
    return new NodeBug(
        Kind.START_FAILED,
        "the method start threw " + failure + NodeStack.of(failure).atUserLine(),
        "A node accepts init only if that method returns normally.");
  }

  public Kind kind() {
    return kind;
  }

  /** Returns what the challenge did and in which line, as a clause without a final period. */
  public String observation() {
    return observation;
  }

  /** Returns what to write instead, in complete sentences. */
  public String remedy() {
    return remedy;
  }

  /** Returns the message alone, because the name of this class would tell the user nothing. */
  @Override
  @SuppressWarnings("OverrideThrowableToString") // getMessage cannot remove the class name.
  public String toString() {
    return observation + ". " + remedy;
  }
}
