package dev.glomers.runtime.host;

import dev.glomers.protocol.MessageType;
import dev.glomers.runtime.host.HandlerRegistry.Handler;
import dev.glomers.runtime.watchdog.NodeBug;
import dev.glomers.runtime.watchdog.NodeStack;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Explains why a handler's result is not a reply, and what the handler should return instead. */
final class WrongResults {
  private WrongResults() {}

  /**
   * Describes a result that is not a record.
   *
   * @param fromStage whether the result is the value of a stage that the handler returned
   */
  static NodeBug describe(Handler<?> handler, @Nullable Object result, boolean fromStage) {
    String registration = NodeStack.of(handler.registration()).atUserLine();
    String observation =
        "the handler of "
            + MessageType.of(handler.bodyType())
            + (registration.isEmpty() ? "" : ", registered" + registration + ",")
            + " returned "
            + (fromStage ? "a stage of " : "")
            + nameOf(result)
            + " instead of a reply";
    return new NodeBug(NodeBug.Kind.NOT_A_REPLY, observation, remedy(handler, result, fromStage));
  }

  private static String nameOf(@Nullable Object result) {
    if (result == null) {
      return "null";
    } else if (result instanceof CompletionStage) {
      return "another stage";
    } else if (isUni(result)) {
      return "a Uni";
    } else if (result instanceof Collection) {
      return "a collection";
    } else if (result instanceof Map) {
      return "a map";
    }
    return "a value of type " + result.getClass().getTypeName();
  }

  private static String remedy(Handler<?> handler, @Nullable Object result, boolean fromStage) {
    String reply = handler.bodyType().getSimpleName().replaceFirst("Body$", "") + "Ok";
    if (handler.oneWay()) {
      return "Register it with on.request, or send the message with bus.send.";
    } else if (result == null && fromStage) {
      return "End the chain with thenApply(unused -> new %s(...)), not with thenAccept or thenRun."
          .formatted(reply);
    } else if (result instanceof CompletionStage) {
      return "Use thenCompose instead of thenApply where the callback returns a stage.";
    } else if (result instanceof Optional) {
      return "Unwrap the Optional: return a record such as %s, or throw an RpcException."
          .formatted(reply);
    } else if (result != null && isUni(result)) {
      return "Convert the Uni with subscribeAsCompletionStage().";
    }
    return "Return a record such as %s, or a CompletionStage of that record.".formatted(reply);
  }

  /** Recognizes Mutiny's type by name, which keeps that library out of the browser build. */
  private static boolean isUni(Object result) {
    String className = result.getClass().getName();
    return className.startsWith("io.smallrye.mutiny.") && className.contains(".Uni");
  }
}
