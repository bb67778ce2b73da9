package dev.glomers.simulation.network;

import dev.glomers.runtime.Node;
import dev.glomers.simulation.workload.Operation;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** Receives all events of a world as they happen; their times begin with the world. */
public interface Trace {
  Trace NONE = new Trace() {};

  /** A trace that passes each event to all of these, in this order. */
  static Trace all(Trace... traces) {
    return all(Trace.class, traces);
  }

  /** The same as {@link #all(Trace...)}, for an interface that extends this one. */
  static <T extends Trace> T all(Class<T> type, T[] traces) {
    InvocationHandler each =
        (proxy, event, arguments) -> {
          try {
            for (Trace trace : traces) {
              event.invoke(trace, arguments);
            }
            return null;
          } catch (InvocationTargetException e) {
            throw e.getTargetException();
          }
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, each));
  }

  /** Why a node sends its next messages, until it has {@linkplain #handled handled} its event. */
  default void because(String reason) {}

  default void sent(long timeNanos, Packet packet) {}

  default void delivered(long timeNanos, Packet packet) {}

  /** A message was lost; {@code why} is {@code partition}, {@code loss}, {@code dead} or such. */
  default void dropped(long timeNanos, Packet packet, String why) {}

  default void invoked(long timeNanos, Operation operation) {}

  default void completed(long timeNanos, Operation operation) {}

  /** The fault that starts next cuts receivers off from senders: {@code unheard} has both. */
  default void cut(long timeNanos, String fault, Map<String, Set<String>> unheard) {}

  /** A fault began; {@code what} says in words what it does to which nodes. */
  default void faultStarted(long timeNanos, String fault, String what) {}

  default void faultEnded(long timeNanos, String fault) {}

  /** {@code how}: a node was {@code started}, {@code killed}, {@code paused} or {@code resumed}. */
  default void changed(long timeNanos, String node, String how) {}

  /** A node has handled an event; {@code shown} gives what it {@linkplain Node#shown shows}. */
  default void handled(long timeNanos, String node, Supplier<Map<String, Object>> shown) {}

  /** Somebody did something by hand, such as {@code kill n1}. */
  default void intervened(long timeNanos, String what) {}

  /** Another phase begins: faults, recovery or the last operations. */
  default void phase(long timeNanos, String name) {}

  default void logged(long timeNanos, String node, String line) {}
}
