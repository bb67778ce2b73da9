package dev.glomers.simulation.injection;

import dev.glomers.simulation.inspection.UnsimulatedApi;
import java.lang.invoke.MethodType;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** Decides whether {@link WiringCompiler} can generate the code for a graph of beans. */
final class BrowserSupport {
  private static final Set<Class<?>> PROPERTY_TYPES =
      Set.of(String.class, boolean.class, int.class, long.class, double.class, Duration.class);

  private static final Set<BuiltIn> MISSING_BEANS =
      Set.of(BuiltIn.CONFIG, BuiltIn.LOGGER, BuiltIn.OBJECT_MAPPER);

  private BrowserSupport() {}

  /** Describes the first feature of the graph that the browser build lacks, if there is one. */
  static Optional<String> missingFeature(BeanGraph graph) {
    if (!graph.observers().isEmpty()) {
      return Optional.of("the observer in " + graph.observers().get(0).bean());
    }
    // TeaVM could not compile these calls. It has only the clock.
    if (!Set.of(UnsimulatedApi.REAL_CLOCK).containsAll(graph.inspect().usedApis())) {
      return Optional.of("threads, real timers or the API of CDI's container");
    }
    for (Bean bean : graph.beans()) {
      if (bean.owner().isPresent()) {
        return Optional.of("the producer " + bean);
      }
    }
    return graph.beans().stream()
        .flatMap(bean -> graph.recipe(bean).calls())
        .flatMap(call -> call.arguments().stream())
        .filter(dependency -> !isSupported(dependency))
        .findFirst()
        .map(dependency -> dependency.site().toString());
  }

  private static boolean isSupported(Dependency dependency) {
    if (dependency instanceof Dependency.Lazy lazy) {
      return lazy.isProvider() && lazy.candidates().get(0).source() == BuiltIn.STORAGE;
    }
    if (!(dependency instanceof Dependency.Single single)) {
      return false;
    }
    if (single.bean().source() == BuiltIn.CONFIG_PROPERTY) {
      Class<?> type = propertyType(single.site());
      return (type.isEnum() || PROPERTY_TYPES.contains(type))
          && !Settings.annotation(single.site()).defaultValue().contains("${");
    }
    return !(single.bean().source() instanceof BuiltIn kind && MISSING_BEANS.contains(kind));
  }

  /** Returns the type of a property's value: {@code int} for an {@code Optional<Integer>}. */
  static Class<?> propertyType(Site site) {
    Type type = isOptional(site) ? Types.argument(site.type()) : site.type();
    return MethodType.methodType(Types.raw(type)).unwrap().returnType();
  }

  static boolean isOptional(Site site) {
    return Types.raw(site.type()) == Optional.class;
  }
}
