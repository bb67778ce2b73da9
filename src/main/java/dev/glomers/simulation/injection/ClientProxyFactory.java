package dev.glomers.simulation.injection;

import io.quarkus.arc.Arc;
import io.quarkus.arc.ArcContainer;
import io.quarkus.arc.InjectableBean;
import io.quarkus.arc.InjectableContext;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.spi.Contextual;
import jakarta.enterprise.context.spi.CreationalContext;
import jakarta.enterprise.inject.Any;
import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Creates client proxies for one {@link ApplicationScoped} class. A real node injects such a proxy
 * instead of the bean: the proxy creates the bean at the first method call, and has fields of its
 * own. Both facts can change what a challenge does.
 *
 * <p>A native executable cannot generate classes, so this class reuses the proxy class that
 * Quarkus's build has generated. It only replaces the context in which a proxy looks up its bean.
 */
final class ClientProxyFactory {
  private final String beanId;
  private final Constructor<?> constructor;
  private final Field contextField;

  private ClientProxyFactory(String beanId, Class<?> proxyClass) {
    this.beanId = beanId;
    try {
      constructor = proxyClass.getDeclaredConstructor(String.class);
      contextField = proxyClass.getDeclaredField("context");
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Quarkus has changed its client proxies", e);
    }
    constructor.setAccessible(true);
    contextField.setAccessible(true);
  }

  /**
   * Returns the factory for a bean. The result is empty if the bean is not an application-scoped
   * class, or if Quarkus has no proxy for the bean, as in a plain JUnit test.
   */
  static Optional<ClientProxyFactory> of(Bean bean) {
    if (bean.scope() != ApplicationScoped.class || !(bean.source() instanceof Class<?> type)) {
      return Optional.empty();
    }
    ArcContainer container = Arc.container();
    if (container == null) {
      return Optional.empty();
    }
    return container.beanManager().getBeans(Object.class, Any.Literal.INSTANCE).stream()
        .map(real -> (InjectableBean<?>) real)
        .filter(real -> real.getKind() == InjectableBean.Kind.CLASS)
        .filter(real -> real.getBeanClass().getName().equals(type.getName()))
        .findFirst()
        .map(real -> new ClientProxyFactory(real.getIdentifier(), proxyClass(real, type)));
  }

  /** Returns the proxy class that extends a bean's class, which may be an incarnation's copy. */
  private static Class<?> proxyClass(InjectableBean<?> real, Class<?> type) {
    Class<?> original = real.get(null).getClass();
    return type.getClassLoader() instanceof IncarnationClassLoader loader
        ? loader.copyOf(original)
        : original;
  }

  /** Returns a new proxy that forwards each method call to the instance from the supplier. */
  Object create(Supplier<Object> instance) {
    try {
      Object proxy = constructor.newInstance(beanId);
      contextField.set(proxy, new SingleBeanContext(instance));
      return proxy;
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  /** A context that only one proxy uses, and only to look up that proxy's bean. */
  private record SingleBeanContext(Supplier<Object> instance) implements InjectableContext {
    @Override
    @SuppressWarnings("unchecked") // The proxy asks only for its own bean.
    public <T> T get(Contextual<T> bean) {
      return (T) instance.get();
    }

    @Override
    public <T> T get(Contextual<T> bean, CreationalContext<T> unused) {
      return get(bean);
    }

    @Override
    public Class<? extends Annotation> getScope() {
      return ApplicationScoped.class;
    }

    @Override
    public boolean isActive() {
      return true;
    }

    @Override
    public ContextState getState() {
      throw new UnsupportedOperationException();
    }

    @Override
    public void destroy() {
      throw new UnsupportedOperationException();
    }

    @Override
    public void destroy(Contextual<?> bean) {
      throw new UnsupportedOperationException();
    }
  }
}
