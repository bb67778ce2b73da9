package dev.glomers.simulation.network;

import dev.glomers.history.Operation;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.Message;
import dev.glomers.runtime.host.Node;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A listener that receives every event of a run as it happens. All methods do nothing by default,
 * so override only those that you need:
 *
 * <pre>{@code
 * Trace lostMessages =
 *     new Trace() {
 *       public void dropped(long timeNanos, Packet packet, String reason) {
 *         System.out.println(reason + ": " + packet.message());
 *       }
 *     };
 * simulation.run(1, lostMessages);
 * }</pre>
 *
 * <p>The methods are called on the simulation's thread. Times are nanoseconds since the start of
 * the run.
 */
public interface Trace {
  /**
   * The {@linkplain #phase phase} in which the faults have healed, and no client sends requests.
   */
  String RECOVERY_PHASE = "recovery";

  /** The first {@linkplain #phase phase}, in which the clients and the faults are at work. */
  String MAIN_PHASE = "faults";

  /** A trace that ignores all events. */
  Trace NONE = new Trace() {};

  /** Returns a trace that forwards each event to all given traces, in the given order. */
  @SuppressWarnings("ReferenceEquality") // A proxy equals only itself.
  static Trace all(Trace... traces) {
    InvocationHandler forwarder =
        (proxy, method, arguments) -> {
          if (method.getDeclaringClass() == Object.class) {
            return switch (method.getName()) {
              case "equals" -> proxy == arguments[0];
              case "hashCode" -> System.identityHashCode(proxy);
              default -> Arrays.toString(traces);
            };
          }
          try {
            for (Trace trace : traces) {
              method.invoke(trace, arguments);
            }
            return null;
          } catch (InvocationTargetException e) {
            throw e.getTargetException();
          }
        };
    return (Trace)
        Proxy.newProxyInstance(
            Trace.class.getClassLoader(), new Class<?>[] {Trace.class}, forwarder);
  }

  /**
   * Reports a node's own explanation for the messages that it sends next. The explanation applies
   * until {@link #handled} reports the end of the node's current event.
   */
  default void because(String reason) {}

  /**
   * Reports which code of a node wrote a line to its output. If the line is a valid message, {@link
   * #sent} follows at once. Only a simulation {@code withOrigins()} reports this event.
   */
  default void writes(long timeNanos, String node, Origin origin) {}

  /**
   * Reports a message that is not sent, because its sender or receiver does not exist. Its ID is
   * -1.
   */
  default void rejected(long timeNanos, String node, Packet packet) {}

  /** Reports that a packet has entered the network. */
  default void sent(long timeNanos, Packet packet) {}

  /**
   * Reports that a packet is held up for a millisecond or more, in addition to its latency. One
   * packet may be held up several times.
   */
  default void delayed(long timeNanos, Packet packet, PacketDelay delay) {}

  /**
   * Reports a consequence that an outage of its receiver has for a packet.
   *
   * @param consequence {@code overflowed} if the packet finds the receiver's queue full, just
   *     before {@link #dropped}; {@code unread} if it enters the stdin of a paused process; or
   *     {@code redelivered} if it is queued again after a restart
   */
  default void metOutage(long timeNanos, Packet packet, String consequence) {}

  /** Reports that a packet has been handed to its receiver. */
  default void delivered(long timeNanos, Packet packet) {}

  /**
   * Reports that a packet was lost.
   *
   * @param reason the responsible fault, such as {@code partition} or {@code pause}, or {@code
   *     dead} if the receiver was killed
   */
  default void dropped(long timeNanos, Packet packet, String reason) {}

  /** Reports that a client has started an operation. */
  default void invoked(long timeNanos, Operation operation) {}

  /** Reports that a client's operation has succeeded, failed or timed out. */
  default void completed(long timeNanos, Operation operation) {}

  /**
   * Reports which links a partition blocks, just before {@link #faultStarted} reports its fault.
   *
   * @param blockedSenders maps each receiver to the senders that can no longer reach it
   */
  default void cut(long timeNanos, String fault, Map<String, Set<String>> blockedSenders) {}

  /**
   * Reports that a fault has started.
   *
   * @param description a text for people that says what the fault does, and to which nodes
   */
  default void faultStarted(long timeNanos, String fault, String description) {}

  /** Reports that a fault has ended. */
  default void faultEnded(long timeNanos, String fault) {}

  /**
   * Reports that the state of a node's process has changed.
   *
   * @param transition {@code started}, {@code killed}, {@code paused} or {@code resumed}
   */
  default void changed(long timeNanos, String node, String transition) {}

  /**
   * Reports that a simulated node has finished handling a message or a timer.
   *
   * @param state computes the {@linkplain Node#displayedState state that the node exposes for
   *     display}
   */
  default void handled(long timeNanos, String node, Supplier<Map<String, Object>> state) {}

  /**
   * Reports that a fault has preempted a thread of a WebAssembly node, just before the output of
   * that step is sent. Only a simulation {@code withOrigins()} reports this event.
   */
  default void preempted(Preemption preemption) {}

  /** Reports that a WebAssembly node has woken up, and has neither received nor sent anything. */
  default void wokeIdle(long timeNanos, String node) {}

  /**
   * Reports that a new incarnation of a simulated node implements {@link
   * dev.glomers.runtime.Inspectable}.
   *
   * @param registers returns the incarnation's current version of a key, or null if it has none.
   *     The trace may call this function during any later event.
   */
  default void exposedRegisters(
      long timeNanos, String node, Function<Json, @Nullable RegisterVersion> registers) {}

  /**
   * Reports that a new incarnation of a simulated node runs a user's own beans. A later report for
   * the same node replaces the reader of the fields.
   *
   * @param fields reads the current fields of these beans, as short texts by their names. The trace
   *     may call this function during any later event.
   */
  default void exposedFields(long timeNanos, String node, Supplier<Map<String, String>> fields) {}

  /**
   * Reports that a key-value service has executed a request, just before it sends the reply.
   *
   * @param access describes the request and its outcome; it is valid only during this call
   */
  default void accessed(long timeNanos, Supplier<KvAccess> access) {}

  /** Reports a manual intervention that has an effect, such as the command {@code kill n1}. */
  default void intervened(long timeNanos, String command) {}

  /** Reports the start of a phase: {@code faults}, {@code recovery} or {@code last operations}. */
  default void phase(long timeNanos, String name) {}

  /**
   * Reports that a node's process wrote an exception or a panic to its stderr, or that a simulated
   * handler failed.
   *
   * @param error the line that names the error
   * @param frames the innermost frames of the stack trace, as the process wrote them
   */
  default void raised(long timeNanos, String node, String error, List<String> frames) {}

  /**
   * Reports an exception of a bean that changes no verdict: any exception of a callback, which a
   * later stage may have handled, or one that a real process has logged.
   *
   * @param source is "handler", "timer" or "callback". {@link #raised} has the other parameters.
   */
  default void threw(
      long timeNanos, String node, String source, String error, List<String> frames) {}

  /** Reports what the threads of a node's process were doing at the end of a failed run. */
  default void dumpedThreads(long timeNanos, String node, ThreadDump dump) {}

  /**
   * Reports one of the last lines that a real process wrote to its stderr. These events come after
   * the run has ended, and each has the time at which its line was read.
   */
  default void keptStderr(long timeNanos, String node, String line) {}

  /** Reports that a bean has discarded its reply, because the client may have timed out. */
  default void withheldReply(Message request) {}

  /** Reports a log line from a node or a service, or from the simulator about a node. */
  default void logged(long timeNanos, String node, String line) {}
}
