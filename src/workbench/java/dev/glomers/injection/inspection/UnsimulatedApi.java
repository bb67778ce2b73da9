package dev.glomers.injection.inspection;

import dev.glomers.injection.inspection.ReachableCode.Call;
import java.util.regex.Pattern;

/** The kinds of methods whose effect the simulator does not control. */
public enum UnsimulatedApi {
  REAL_CLOCK(
      "reads the real clock instead of the simulated one; use Scheduler.wallClock or Scheduler.now",
      "java.lang.System.(currentTimeMillis|nanoTime)\\(",
      "java.time.\\w+.now\\((Ljava/time/ZoneId;)?\\)",
      "java.time.(Clock|InstantSource).(system|tick)",
      "java.util.(Date|GregorianCalendar).<init>\\(\\)",
      "java.util.Calendar.getInstance"),

  REAL_TIMER(
      "waits on the real clock instead of the simulated one; use Scheduler.delay",
      "java.util.concurrent.CompletableFuture.(orTimeout|completeOnTimeout|delayedExecutor)",
      "java.util.concurrent.Scheduled\\w+.schedule",
      "java.util.Timer.schedule",
      "java.lang.Thread.sleep",
      "java.util.concurrent.(TimeUnit.sleep|locks.LockSupport.park)",
      // Mutiny's delays, timeouts, ticks and backoffs all take a Duration.
      "io.smallrye.mutiny.[\\w.]+\\([^)]*Ljava/time/Duration;"),

  OTHER_THREAD(
      "runs code on a thread that the simulator does not wait for; stay on the event loop",
      // With an Executor as its last argument, such a method may stay on the calling thread.
      "java.util.concurrent.Complet\\w+.\\w+Async\\((?!.*Executor;\\))",
      "java.util.concurrent.(Executors.new|ForkJoinPool.|ThreadPoolExecutor.)",
      "java.lang.Thread(\\$Builder[\\w$]*)?.(<init>|start)",
      "io.smallrye.mutiny.infrastructure.Infrastructure.getDefault(Executor|WorkerPool)"),

  PROCESS_VALUE(
      "returns a value that belongs to the process, of which the simulator has only one; use Cluster.self",
      "java.lang.ProcessHandle.current",
      "java.lang.System.identityHashCode",
      "java.lang.Object.hashCode",
      "java.lang.management.ManagementFactory.getRuntimeMXBean"),

  /** Such a node gets a verdict as usual, but a seed does not repeat its runs. */
  UNSEEDED_RANDOMNESS(
      "no seed controls; take random numbers from Scheduler.random",
      "java.util.(Random|SplittableRandom).<init>\\(\\)",
      "java.util.Collections.shuffle\\(Ljava/util/List;\\)",
      "java.lang.(Strict)?Math.random",
      "java.util.UUID.randomUUID",
      "java.util.concurrent.ThreadLocalRandom.current",
      "java.util.random.RandomGenerator.(getDefault|of)",
      "java.security.SecureRandom."),

  GLOBAL_CONTAINER(
      "returns the container that all simulated nodes share; inject the bean, or an Instance of it",
      "io.quarkus.arc.Arc.(container|requireContainer)",
      "jakarta.enterprise.inject.spi.CDI.current"),

  ASYNCHRONOUS_EVENT(
      "the simulator does not support; call fire()", "jakarta.enterprise.event.Event.fireAsync"),

  BEAN_METADATA(
      "the simulator does not support; use only the instance of the bean",
      "jakarta.enterprise.inject.Instance.(destroy|getHandle|handles)",
      "jakarta.enterprise.inject.spi.InjectionPoint.getBean");

  /** Completes the sentence "X calls Y, which". */
  private final String consequence;

  /** Matches the beginning of a class name, a dot, a method name and a descriptor. */
  private final Pattern methods;

  UnsimulatedApi(String consequence, String... methods) {
    this.consequence = consequence;
    this.methods = Pattern.compile(String.join("|", methods));
  }

  boolean includes(Call call) {
    return methods.matcher(call.target()).lookingAt();
  }

  Caveat caveatFor(Call call) {
    String type = call.className().substring(call.className().lastIndexOf('.') + 1);
    String callee = call.method().equals("<init>") ? "new " + type : type + "." + call.method();
    return new Caveat("%s calls %s(), which %s".formatted(call.caller(), callee, consequence));
  }
}
