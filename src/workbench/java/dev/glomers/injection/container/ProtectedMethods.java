package dev.glomers.injection.container;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;

/**
 * Lets a client proxy call the protected methods that its bean inherits from another package. This
 * class is public because the generated proxies are in the packages of their beans.
 */
public final class ProtectedMethods {
  private ProtectedMethods() {}

  /** Looks up a method with the access rights of the bean class. */
  public static MethodHandle find(Class<?> beanClass, String name, MethodType type)
      throws ReflectiveOperationException {
    return MethodHandles.privateLookupIn(beanClass, MethodHandles.lookup())
        .findVirtual(beanClass, name, type);
  }
}
