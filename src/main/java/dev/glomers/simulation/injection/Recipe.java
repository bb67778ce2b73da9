package dev.glomers.simulation.injection;

import java.util.List;
import java.util.stream.Stream;

/**
 * The calls that make an instance of a bean.
 *
 * @param creation calls the bean's constructor or producer
 * @param initialization injects fields, and calls initializer and {@code @PostConstruct} methods
 */
record Recipe(Call creation, List<Call> initialization) {
  Stream<Call> calls() {
    return Stream.concat(Stream.of(creation), initialization.stream());
  }
}
