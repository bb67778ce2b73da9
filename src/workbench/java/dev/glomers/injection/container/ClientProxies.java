package dev.glomers.injection.container;

import dev.glomers.injection.discovery.Bean;
import dev.glomers.injection.discovery.BeanCatalog;
import dev.glomers.injection.discovery.ClassBean;
import dev.glomers.support.index.StartMode;
import io.quarkus.runtime.ImageMode;
import jakarta.enterprise.context.ApplicationScoped;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Creates client proxies. A real node injects such a proxy instead of an {@link ApplicationScoped}
 * bean. The proxy creates the bean at the first method call, and it has fields of its own. Both
 * facts can change what a challenge does, so the simulator imitates them.
 */
public final class ClientProxies {
  /** The proxy class of each bean class. */
  private static final ClassValue<Class<?>> PROXY_CLASSES =
      new ClassValue<>() {
        @Override
        protected Class<?> computeValue(Class<?> beanClass) {
          return ClientProxyGenerator.define(beanClass);
        }
      };

  private ClientProxies() {}

  /**
   * Returns whether a bean is injected as a client proxy. A plain JUnit test receives the bean
   * itself, because only Quarkus's build makes every bean class fit for a subclass: the build
   * removes {@code final}, and adds a constructor without parameters.
   */
  static boolean areUsedFor(ClassBean bean, StartMode mode) {
    return arePossibleFor(bean) && (mode.isQuickBuild() || bean.existsInQuarkus());
  }

  /** Returns whether a bean is application-scoped, and a proxy class can extend its class. */
  private static boolean arePossibleFor(ClassBean bean) {
    return bean.scope() == ApplicationScoped.class
        && !Modifier.isFinal(bean.beanClass().getModifiers())
        && Stream.of(bean.beanClass().getDeclaredConstructors())
            .anyMatch(c -> c.getParameterCount() == 0 && !Modifier.isPrivate(c.getModifiers()));
  }

  /** Returns a new proxy that forwards each method call to the instance from the supplier. */
  static Object create(Class<?> beanClass, Supplier<Object> instance) {
    try {
      return proxyClass(beanClass).getConstructor(Supplier.class).newInstance(instance);
    } catch (InvocationTargetException e) {
      throw new IllegalStateException(
          "the constructor of " + beanClass.getName() + " threw " + e.getCause(), e.getCause());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Defines the proxy classes of all beans of the application, for the native executable. */
  public static List<Class<?>> defineAllClasses() {
    List<Class<?>> proxyClasses = new ArrayList<>();
    for (Bean bean : BeanCatalog.discover(List.of()).matching(Object.class, Set.of())) {
      if (bean instanceof ClassBean classBean && arePossibleFor(classBean)) {
        proxyClasses.add(ClientProxyGenerator.define(classBean.beanClass()));
      }
    }
    return proxyClasses;
  }

  /** This method is synchronized because a class loader accepts only one definition of a class. */
  private static synchronized Class<?> proxyClass(Class<?> beanClass)
      throws ClassNotFoundException {
    // A native executable cannot define a class, so its build has called defineAllClasses.
    return ImageMode.current().isNativeImage()
        ? Class.forName(ClientProxyGenerator.proxyName(beanClass))
        : PROXY_CLASSES.get(beanClass);
  }
}
