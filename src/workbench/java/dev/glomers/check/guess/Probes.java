package dev.glomers.check.guess;

import dev.glomers.part.Part;
import dev.glomers.session.WorkloadDetector.Reactions;
import dev.glomers.session.course.Course;
import dev.glomers.spec.UserProgram;
import dev.glomers.support.error.UserError;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Probes the nodes of one check. A probe is a short run that shows which requests a node knows. */
final class Probes {
  /** The challenges that a program has answered, and the others that it attempts in vain. */
  record Probe(Set<String> answered, Set<String> broken) {
    static final Probe NOTHING = new Probe(Set.of(), Set.of());
  }

  private final List<Part> course;
  private final Prober prober;
  private final Consumer<String> notices;
  private final Set<UserProgram> probedNodes = new LinkedHashSet<>();
  private final Set<UserProgram> brokenNodes = new LinkedHashSet<>();

  Probes(List<Part> course, Prober prober, Consumer<String> notices) {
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
      Reactions reactions = prober.probe(program, parts);
      return Optional.of(
          new Probe(challengesOf(reactions.answered()), challengesOf(reactions.broken())));
    } catch (EOFException endedBeforeInit) {
      return Optional.empty();
    } catch (UserError e) {
      // One broken program must not hide the others.
      notices.accept("cannot tell what %s answers: %s".formatted(program.name(), e.getMessage()));
      brokenNodes.add(program);
      return Optional.of(Probe.NOTHING);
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
