package dev.glomers.simulation.injection.resolution;

import java.util.List;
import java.util.stream.Stream;

/**
 * The calls that make an instance of a bean.
 *
 * @param creation calls the bean's constructor or producer
 * @param initialization injects fields, and calls initializer and {@code @PostConstruct} methods
 */
public record Recipe(Call creation, List<Call> initialization) {
  /** Returns the arguments of all calls. */
  Stream<Dependency> dependencies() {
    return Stream.concat(Stream.of(creation), initialization.stream())
        .flatMap(call -> call.arguments().stream());
  }
}
