package dev.glomers.runtime.watchdog;

import dev.glomers.protocol.Json;
import dev.glomers.protocol.RpcException;
import dev.glomers.runtime.watchdog.NodeBug.Kind;
import dev.glomers.support.error.UserFacing;

/**
 * Stops a node that cannot apply a command or an item, and whose state is therefore wrong. It is an
 * {@link Error}, so that no handler turns it into a reply. A real node exits with status 3.
 */
public final class ApplyError extends Error implements UserFacing {
  private static final long serialVersionUID = 1L;

  private final NodeBug bug;

  private ApplyError(NodeBug bug) {
    super(bug.toString());
    this.bug = bug;
  }

  /**
   * Makes the node stop after its current event, even if a stage catches the returned error. The
   * caller must throw that error.
   *
   * @param subject names the value, as in {@code item 3 of n0.k2f}
   * @param remedy complete sentences that say how to repair the bean
   */
  public static ApplyError stopNode(
      String subject, Json value, RuntimeException cause, String remedy) {
    String reason =
        cause instanceof RpcException
            ? String.valueOf(cause.getMessage())
            : cause + NodeStack.of(cause).atUserLine();
    ApplyError error =
        new ApplyError(
            new NodeBug(
                Kind.EXITED,
                "the node stops, because it cannot apply %s, %.200s: %s"
                    .formatted(subject, value, reason),
                remedy + " Then restart the node on the same journal, which has lost nothing."));
    SwallowedErrors.report(error);
    return error;
  }

  public NodeBug bug() {
    return bug;
  }
}
