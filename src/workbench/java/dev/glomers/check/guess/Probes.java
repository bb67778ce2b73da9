package dev.glomers.check.guess;

import dev.glomers.output.terminal.Progress;
import dev.glomers.part.Part;
import dev.glomers.session.course.Course;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.concurrent.Tasks;
import dev.glomers.support.error.UserError;
import java.io.EOFException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Probes the nodes of one check. A probe is a short run that shows which requests a node knows. */
final class Probes {
  /** The challenges that a program has answered, and the others that it attempts in vain. */
  record Probe(Set<String> answered, Set<String> broken) {
    static final Probe NOTHING = new Probe(Set.of(), Set.of());
  }

  /** The time for all probes and dry runs of one check, without their builds. */
  static final Duration TIME_LIMIT = Duration.ofSeconds(90);

  private final List<Part> course;
  private final Prober prober;
  private final Consumer<String> notices;
  private final Set<UserProgram> probedNodes = new LinkedHashSet<>();
  private final Set<UserProgram> brokenNodes = new LinkedHashSet<>();
  private Duration timeLeft;

  Probes(List<Part> course, Prober prober, Consumer<String> notices, Duration timeLimit) {
    timeLeft = timeLimit;
    this.course = course;
    this.prober = prober;
    this.notices = notices;
  }

  /**
   * Tries a program with the requests of some challenges, given by their numbers. Returns no probe
   * for a program that ends quietly before {@code init_ok}, as a library does.
   */
  Optional<Probe> run(UserProgram program, List<String> challenges) throws IOException {
    List<Part> parts = new ArrayList<>(course);
    parts.removeIf(part -> !challenges.contains(Course.challengeOf(part)));
    probedNodes.add(program);
    try {
      if (!timeLeft.isNegative()) {
        prober.build(program);
      }
      return Optional.of(
          withinTimeLimit(program, () -> prober.probe(program, parts))
              .map(each -> new Probe(challengesOf(each.answered()), challengesOf(each.broken())))
              .orElse(Probe.NOTHING));
    } catch (EOFException endedBeforeInit) {
      return Optional.empty();
    } catch (UserError e) {
      // One broken program must not hide the others.
      notices.accept("cannot tell what %s answers: %s".formatted(program.name(), e.getMessage()));
      brokenNodes.add(program);
      return Optional.of(Probe.NOTHING);
    }
  }

  /** Runs a task that starts a program. Returns empty if the time for probes has run out. */
  <T> Optional<T> withinTimeLimit(UserProgram program, Callable<T> task) throws IOException {
    if (timeLeft.isNegative()) {
      return Optional.empty();
    }
    long startNanos = System.nanoTime();
    ExecutorService thread =
        Executors.newSingleThreadExecutor(each -> Tasks.newDaemon("probe", each));
    try (Progress progress = Progress.start("looking for programs")) {
      progress.show("waiting for " + program.name());
      Future<T> result = thread.submit(task);
      if (Tasks.awaitEnd(result, timeLeft)) {
        return Optional.of(Tasks.await(result));
      }
      Tasks.stopAndAwait(thread); // The task's own progress would appear once ours has closed.
      notices.accept(
          "the search for programs has run out of time while waiting for %s. The remaining guesses rest on paths and source code."
              .formatted(program.name()));
      return Optional.empty();
    } finally {
      Tasks.stopAndAwait(thread);
      timeLeft = timeLeft.minusNanos(System.nanoTime() - startNanos);
    }
  }

  private static Set<String> challengesOf(List<Part> parts) {
    return parts.stream().map(Course::challengeOf).collect(Collectors.toSet());
  }

  List<UserProgram> probedNodes() {
    return List.copyOf(probedNodes);
  }

  /** Returns the nodes that could not be built or started for their probe. */
  List<UserProgram> brokenNodes() {
    return List.copyOf(brokenNodes);
  }
}
