package dev.glomers.runtime.host;

import dev.glomers.protocol.MapperFallback;
import dev.glomers.protocol.Message;
import dev.glomers.protocol.MessageType;
import dev.glomers.protocol.RpcException;
import dev.glomers.runtime.Deferred;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.Invariants;
import dev.glomers.runtime.Observed;
import dev.glomers.runtime.Scheduler;
import dev.glomers.runtime.watchdog.NonBlockingFuture;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds everything that a challenge registers when it starts: its message handlers, its exit tasks,
 * its invariants and the suppliers of the state that the visualizer displays.
 */
final class HandlerRegistry implements Handlers {
  /**
   * The handlers, by the {@code type} field of their messages. The map is concurrent because the
   * thread that completes a handler's stage may look up that handler.
   */
  private final Map<String, Handler<?>> handlers = new ConcurrentHashMap<>();

  private final List<Observed> observed = new ArrayList<>();
  private final List<ExitTask> exitTasks = new ArrayList<>();
  private final Scheduler scheduler;

  private record ExitTask(
      String purpose, Supplier<CompletionStage<?>> work, CompletableFuture<Void> outcome) {}

  HandlerRegistry(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  /**
   * A challenge's handler function, with the record type to which it expects bodies converted.
   *
   * @param oneWay whether the handler was registered for a message that gets no reply
   * @param registration holds the stack trace of the registration, for error messages
   */
  record Handler<Q>(
      Class<Q> bodyType,
      BiFunction<String, Q, ?> function,
      boolean oneWay,
      Throwable registration) {
    Handler<Q> asOneWay() {
      return new Handler<>(bodyType, function, /* oneWay= */ true, registration);
    }

    /**
     * Calls the function, and returns its result: a reply, a stage of a reply, or null.
     *
     * @param onUnfitBody sees the exception before it is thrown, if the body does not fit its
     *     record
     */
    @Nullable Object handle(Message message, BiConsumer<Handler<?>, RpcException> onUnfitBody) {
      Q body;
      try {
        body = message.body(bodyType);
      } catch (RpcException unfit) {
        onUnfitBody.accept(this, unfit);
        throw unfit;
      }
      return function.apply(Objects.requireNonNull(message.src()), body);
    }
  }

  @Override
  public <Q extends Record> void request(Class<Q> bodyType, BiFunction<String, Q, ?> handler) {
    MapperFallback.requireReadable(bodyType);
    String type = MessageType.of(bodyType);
    Handler<Q> registered = new Handler<>(bodyType, handler, /* oneWay= */ false, new Throwable());
    if (handlers.putIfAbsent(type, registered) != null) {
      throw new IllegalStateException("two handlers for the message type " + type);
    }
  }

  @Override
  public <M extends Record> void message(Class<M> bodyType, BiConsumer<String, M> handler) {
    Handlers.super.message(bodyType, handler);
    markOneWay(bodyType);
  }

  @Override
  public <T, M extends Record> void message(
      Class<M> bodyType, CompletableFuture<T> receiver, Receipt<T, M> handler) {
    Handlers.super.message(bodyType, completingOnEventLoop(receiver), handler);
    markOneWay(bodyType);
  }

  /** Returns a future with the same outcome, whose callbacks run on the calling event loop. */
  private <T> CompletableFuture<T> completingOnEventLoop(CompletionStage<T> stage) {
    Thread eventLoop = Thread.currentThread();
    CompletableFuture<T> onLoop = new NonBlockingFuture<>();
    stage.whenComplete(
        (result, failure) -> {
          if (eventLoop.equals(Thread.currentThread())) {
            Deferred.forward(stage, onLoop);
          } else {
            scheduler.after(Duration.ZERO, () -> Deferred.forward(stage, onLoop));
          }
        });
    return onLoop;
  }

  @Override
  public void beforeExit(String purpose, Supplier<CompletionStage<?>> task) {
    exitTasks.add(new ExitTask(purpose, task, new CompletableFuture<>()));
  }

  void startExitTasks() {
    for (ExitTask task : exitTasks) {
      Deferred.forward(
          Deferred.start(scheduler, () -> task.work().get().thenRun(() -> {})), task.outcome());
    }
  }

  boolean hasRunningExitTask() {
    return exitTasks.stream().anyMatch(task -> !task.outcome().isDone());
  }

  /** Returns the purposes of the exit tasks that have not succeeded, each with any failure. */
  List<String> describeUnfinishedExitTasks() {
    List<String> descriptions = new ArrayList<>();
    for (ExitTask task : exitTasks) {
      if (!task.outcome().isDone()) {
        descriptions.add(task.purpose());
      } else if (task.outcome().isCompletedExceptionally()) {
        RpcException error =
            task.outcome().handle((unused, failure) -> RpcException.from(failure)).join();
        descriptions.add(task.purpose() + ": " + error.getMessage());
      }
    }
    return descriptions;
  }

  private void markOneWay(Class<?> bodyType) {
    String type = MessageType.of(bodyType);
    handlers.put(type, Objects.requireNonNull(handlers.get(type)).asOneWay());
  }

  @Override
  public void observe(Observed component) {
    observed.add(component);
  }

  /** Returns the handler for a message type, or null if there is none. Safe on any thread. */
  @Nullable Handler<?> find(String type) {
    return handlers.get(type);
  }

  void checkInvariants(Invariants checker) {
    for (Observed component : observed) {
      component.invariants(checker);
    }
  }

  /** Returns the state of all observed components, merged in the order of registration. */
  Map<String, Object> displayedState() {
    Map<String, Object> state = new LinkedHashMap<>();
    for (Observed component : observed) {
      state.putAll(component.shows());
    }
    return state;
  }

  void clear() {
    handlers.clear();
    exitTasks.clear();
    observed.clear();
  }
}
