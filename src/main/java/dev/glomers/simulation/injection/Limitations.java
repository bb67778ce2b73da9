package dev.glomers.simulation.injection;

import static dev.glomers.simulation.injection.InjectionException.unsupported;

import io.quarkus.arc.InjectableInstance;
import io.quarkus.arc.InstanceHandle;
import io.quarkus.arc.WithCaching;
import io.smallrye.config.ConfigMapping;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.spi.BeanContainer;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.concurrent.Executor;
import org.eclipse.microprofile.config.inject.ConfigProperties;

/** Refuses the scopes and injection points for which the simulator has no faithful bean. */
final class Limitations {
  private static final String USE_SCHEDULER = "inject the Scheduler to run a task later";
  private static final String USE_INSTANCE = "inject the bean, or an Instance of it";

  private Limitations() {}

  /** Checks a bean that a node may create. */
  static void check(Bean bean) {
    if (!List.of(Singleton.class, ApplicationScoped.class, Dependent.class)
        .contains(bean.scope())) {
      throw unsupported(
          bean, "@" + bean.scope().getSimpleName(), "use @Singleton or @ApplicationScoped");
    }
  }

  /** Checks an injection point. */
  static void check(Site site) {
    Class<?> type = Types.raw(site.type());
    if (Executor.class.isAssignableFrom(type)) {
      throw unsupported(site, type.getSimpleName(), USE_SCHEDULER);
    } else if (BeanContainer.class.isAssignableFrom(type)
        || type == InjectableInstance.class
        || type == InstanceHandle.class) {
      throw unsupported(site, type.getSimpleName(), USE_INSTANCE);
    } else if (site.isAnnotationPresent(WithCaching.class)) {
      throw unsupported(site, "@WithCaching", "keep the result of get() in a field");
    } else if (site.isAnnotationPresent(ConfigProperties.class)) {
      throw unsupported(site, "@ConfigProperties", "use a @ConfigMapping interface");
    } else if (site.isAnnotationPresent(ConfigMapping.class)) {
      throw unsupported(site, "a prefix of its own", "declare one interface for each prefix");
    }
  }
}
