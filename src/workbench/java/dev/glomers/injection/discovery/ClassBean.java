package dev.glomers.injection.discovery;

import io.quarkus.arc.Arc;
import io.quarkus.arc.ArcContainer;
import io.quarkus.arc.InjectableBean;
import io.quarkus.runtime.Startup;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Any;

/** A bean whose instances come from the constructor of its class. CDI calls it a managed bean. */
public final class ClassBean extends Bean {
  private final Class<?> beanClass;

  ClassBean(Class<?> beanClass) {
    super(
        beanClass,
        Types.declaredBy(beanClass),
        lowerCaseFirst(beanClass.getSimpleName()),
        usesStartup(beanClass) ? ApplicationScoped.class : Dependent.class);
    this.beanClass = beanClass;
  }

  private static boolean usesStartup(Class<?> type) {
    return type.isAnnotationPresent(Startup.class)
        || Members.methods(type).stream().anyMatch(m -> m.isAnnotationPresent(Startup.class));
  }

  public Class<?> beanClass() {
    return beanClass;
  }

  /** Returns whether Quarkus is running, and its own container has this bean too. */
  public boolean existsInQuarkus() {
    ArcContainer container = Arc.container();
    // Names are compared, because an incarnation may have its own copy of the class.
    return container != null
        && container.beanManager().getBeans(Object.class, Any.Literal.INSTANCE).stream()
            .map(real -> (InjectableBean<?>) real)
            .filter(real -> real.getKind() == InjectableBean.Kind.CLASS)
            .anyMatch(real -> real.getBeanClass().getName().equals(beanClass.getName()));
  }

  @Override
  public String toString() {
    return beanClass.getName();
  }
}
