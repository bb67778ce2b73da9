package dev.glomers.browser.wiring;

import dev.glomers.injection.discovery.Bean;
import dev.glomers.injection.discovery.BuiltInBean;
import dev.glomers.injection.discovery.BuiltInBean.Kind;
import dev.glomers.injection.discovery.InjectionPoint;
import dev.glomers.injection.discovery.ProducerBean;
import dev.glomers.injection.inspection.Inspection;
import dev.glomers.injection.inspection.UnsimulatedApi;
import dev.glomers.injection.resolution.BeanGraph;
import dev.glomers.injection.resolution.Dependency;
import dev.glomers.injection.resolution.InjectedConfig;
import java.lang.invoke.MethodType;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** Decides whether the browser build can create a graph of beans, and run their code. */
final class BrowserSupport {
  private static final Set<Class<?>> PROPERTY_TYPES =
      Set.of(String.class, boolean.class, int.class, long.class, double.class, Duration.class);

  private BrowserSupport() {}

  /** Describes the first feature of a challenge that the browser build lacks, if there is one. */
  static Optional<String> missingFeature(BeanGraph graph, Inspection inspection) {
    if (!graph.observers().isEmpty()) {
      return Optional.of("the observer in " + graph.observers().get(0).observer().bean());
    }
    // TeaVM has the real clock, but it could not compile the other calls.
    if (!Set.of(UnsimulatedApi.REAL_CLOCK).containsAll(inspection.usedApis())) {
      return Optional.of("threads, real timers or the API of CDI's container");
    }
    for (Bean bean : graph.beans()) {
      if (bean instanceof ProducerBean) {
        return Optional.of("the producer " + bean);
      }
    }
    return graph.dependencies().stream()
        .filter(dependency -> !isSupported(dependency))
        .findFirst()
        .map(dependency -> dependency.point().toString());
  }

  /** The browser can inject a single bean, and a {@code Provider<Storage>}. */
  private static boolean isSupported(Dependency dependency) {
    if (dependency instanceof Dependency.OfBean single) {
      return !(single.bean() instanceof BuiltInBean builtIn)
          || isSupported(builtIn.kind(), single.point());
    }
    return dependency instanceof Dependency.OfProvider provider
        && provider.bean() instanceof BuiltInBean builtIn
        && builtIn.kind() == Kind.STORAGE;
  }

  private static boolean isSupported(Kind kind, InjectionPoint point) {
    return switch (kind) {
      case MESSAGE_BUS, SCHEDULER, STORAGE, SEQ_KV, LIN_KV, LWW_KV, CONFIG_MAPPING -> true;
      case CONFIG_PROPERTY ->
          (propertyType(point).isEnum() || PROPERTY_TYPES.contains(propertyType(point)))
              && !InjectedConfig.defaultValue(point).contains("${");
      case CONFIG, LOGGER, OBJECT_MAPPER -> false;
    };
  }

  /** Returns the type of a property's value: {@code int} for an {@code Optional<Integer>}. */
  static Class<?> propertyType(InjectionPoint point) {
    InjectionPoint value = point.rawType() == Optional.class ? point.ofTypeArgument() : point;
    return MethodType.methodType(value.rawType()).unwrap().returnType();
  }
}
