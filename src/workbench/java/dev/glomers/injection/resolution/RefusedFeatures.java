package dev.glomers.injection.resolution;

import static dev.glomers.injection.resolution.InjectionException.unsupported;

import dev.glomers.injection.discovery.Bean;
import dev.glomers.injection.discovery.InjectionPoint;
import io.quarkus.arc.InjectableInstance;
import io.quarkus.arc.InstanceHandle;
import io.quarkus.arc.WithCaching;
import io.smallrye.config.ConfigMapping;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.spi.BeanContainer;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.eclipse.microprofile.config.inject.ConfigProperties;

/** Refuses the scopes and injection points that the simulator cannot imitate. */
final class RefusedFeatures {
  private RefusedFeatures() {}

  /** Returns the problem with a bean's scope, or empty if the simulator supports the scope. */
  static Optional<InjectionException> scopeProblem(Bean bean) {
    if (List.of(Singleton.class, ApplicationScoped.class, Dependent.class).contains(bean.scope())) {
      return Optional.empty();
    }
    return Optional.of(
        unsupported(
            bean, "@" + bean.scope().getSimpleName(), "use @Singleton or @ApplicationScoped"));
  }

  /** Checks an injection point. */
  static void check(InjectionPoint point) {
    Class<?> type = point.rawType();
    // Quarkus supplies its thread pools as interfaces. A user's own executor class is a plain bean.
    if (type.isInterface() && Executor.class.isAssignableFrom(type)) {
      throw unsupported(point, type.getSimpleName(), "inject the Scheduler to run a task later");
    } else if (BeanContainer.class.isAssignableFrom(type)
        || type == InjectableInstance.class
        || type == InstanceHandle.class) {
      throw unsupported(point, type.getSimpleName(), "inject the bean, or an Instance of it");
    } else if (point.has(WithCaching.class)) {
      throw unsupported(point, "@WithCaching", "keep the result of get() in a field");
    } else if (point.has(ConfigProperties.class)) {
      throw unsupported(point, "@ConfigProperties", "use a @ConfigMapping interface");
    } else if (point.has(ConfigMapping.class)) {
      throw unsupported(point, "a prefix of its own", "declare one interface for each prefix");
    }
  }
}
