package dev.glomers.injection.resolution;

import java.util.List;
import java.util.stream.Stream;

/**
 * The calls that make an instance of a bean.
 *
 * @param creation calls the bean's constructor or producer
 * @param initialization injects fields, and calls initializer and {@code @PostConstruct} methods
 * @param omissions the parts of the bean that these calls leave out
 */
public record Recipe(Call creation, List<Call> initialization, List<Omission> omissions) {
  Recipe with(Call call) {
    return new Recipe(creation, append(initialization, call), omissions);
  }

  Recipe with(Omission omission) {
    return new Recipe(creation, initialization, append(omissions, omission));
  }

  private static <T> List<T> append(List<T> list, T last) {
    return Stream.concat(list.stream(), Stream.of(last)).toList();
  }

  /** Returns the arguments of all calls. */
  Stream<Dependency> dependencies() {
    return Stream.concat(Stream.of(creation), initialization.stream())
        .flatMap(call -> call.arguments().stream());
  }
}
