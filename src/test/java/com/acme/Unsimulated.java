package com.acme;

import dev.glomers.runtime.Scheduler;
import io.quarkus.arc.Arc;
import io.quarkus.arc.Lock;
import io.quarkus.runtime.StartupEvent;
import io.smallrye.mutiny.Uni;
import jakarta.decorator.Decorator;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.ObservesAsync;
import jakarta.enterprise.event.Reception;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** Challenges that use something which the simulator does not control or does not imitate. */
@SuppressWarnings("FutureReturnValueIgnored") // A handler returns either a record or a stage.
public final class Unsimulated {
  private Unsimulated() {}

  // The following challenges fail in the simulator, because real time does not pass there.

  public static class ClockIds extends IdChallenge {
    @Override
    Object generate() {
      return new GenerateOk(self + "-" + System.currentTimeMillis() / 1000);
    }
  }

  public static class ScheduledReplies extends IdChallenge {
    private final List<CompletableFuture<GenerateOk>> waiting = new ArrayList<>();

    @Override
    Object generate() {
      CompletableFuture<GenerateOk> reply = new CompletableFuture<>();
      waiting.add(reply);
      return reply;
    }

    @Scheduled(every = "1s")
    void replyToAll() {
      waiting.forEach(reply -> reply.complete(uniqueId()));
      waiting.clear();
    }
  }

  public static class DelayedUni extends IdChallenge {
    @Override
    Object generate() {
      // No test waits for the delay, so the result does not depend on the machine's speed.
      return Uni.createFrom()
          .nothing()
          .onItem()
          .delayIt()
          .by(Duration.ofMillis(10))
          .subscribeAsCompletionStage();
    }
  }

  /** Uses the node from another thread, and waits for that thread so that a test can rely on it. */
  public static class OtherThread extends IdChallenge {
    @Inject Scheduler scheduler;

    @Override
    Object generate() {
      Runnable task = () -> scheduler.after(Duration.ZERO, () -> {});
      CompletableFuture.runAsync(task, code -> new Thread(code, "worker").start()).join();
      return uniqueId();
    }
  }

  // The following challenges work in the simulator.

  public static class Timeout extends IdChallenge {
    @Override
    Object generate() {
      return CompletableFuture.completedFuture(uniqueId()).orTimeout(30, TimeUnit.SECONDS);
    }
  }

  public static class CommonPool extends IdChallenge {
    Object later() {
      return CompletableFuture.completedFuture(1).thenApplyAsync(one -> one);
    }
  }

  public static class Locked extends IdChallenge {
    @Lock
    void update() {}
  }

  public static class Decorated extends IdChallenge {
    @Inject Inner inner;

    interface Service {}

    static class Inner implements Service {}

    @Decorator
    static class Outer implements Service {}
  }

  public static class AsyncObserver extends IdChallenge {
    void receive(@ObservesAsync String event) {}
  }

  public static class ConditionalObserver extends IdChallenge {
    void receive(@Observes(notifyObserver = Reception.IF_EXISTS) String event) {}
  }

  public static class AsyncSender extends IdChallenge {
    Object send(Event<String> events) {
      return events.fireAsync("text");
    }
  }

  public static class Handles extends IdChallenge {
    Object find(Instance<String> texts) {
      return texts.getHandle();
    }
  }

  public static class UsesArc extends IdChallenge {
    Object container() {
      return Arc.container();
    }
  }

  public static class UsesCdi extends IdChallenge {
    Object container() {
      return CDI.current();
    }
  }

  public static class BesideAnObserver extends IdChallenge {
    static class Warmup {
      @Inject Executor executor;

      void started(@Observes StartupEvent event) {}
    }
  }
}
