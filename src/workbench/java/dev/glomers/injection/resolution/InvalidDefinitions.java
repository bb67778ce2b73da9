package dev.glomers.injection.resolution;

import dev.glomers.injection.discovery.Annotations;
import dev.glomers.injection.discovery.Bean;
import dev.glomers.injection.discovery.ClassBean;
import dev.glomers.injection.discovery.Constructors;
import dev.glomers.injection.discovery.Members;
import dev.glomers.support.error.UserError;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.NormalScope;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Refuses the definitions of beans for which Quarkus's build fails. */
final class InvalidDefinitions {
  private InvalidDefinitions() {}

  /** Returns whether a class is no bean to Quarkus, because it has no constructor to call. */
  static boolean isIgnoredByQuarkus(Bean bean) {
    return bean instanceof ClassBean classBean
        && Constructors.candidates(classBean.beanClass()).isEmpty();
  }

  static void check(Bean bean) {
    if (bean instanceof ClassBean classBean) {
      checkClass(classBean.beanClass(), bean);
    }
  }

  static void checkProxy(Bean bean) {
    if (bean.scope().isAnnotationPresent(NormalScope.class) && !canHaveProxy(bean)) {
      throw new UserError(
          "%s is @%s, but Quarkus cannot make a proxy of its type; use @Singleton"
              .formatted(bean, bean.scope().getSimpleName()));
    }
  }

  private static void checkClass(Class<?> type, Bean bean) {
    if (type.isMemberClass() && !Modifier.isStatic(type.getModifiers())) {
      throw new UserError(bean + " is an inner class, which cannot be a bean; make it static");
    } else if (Stream.of(type.getDeclaredAnnotations()).filter(Annotations::isScope).count() > 1) {
      throw new UserError(bean + " has several scopes; keep only one");
    } else if (type.getTypeParameters().length > 0 && bean.isShared()) {
      throw new UserError(
          bean + " is generic, so it cannot be shared; use @Dependent, or a subclass");
    }
    for (Method method : Members.methods(type)) {
      if (method.isAnnotationPresent(PostConstruct.class) && method.getParameterCount() > 0) {
        throw new UserError(
            Members.describe(method)
                + " has @PostConstruct and parameters; inject them into fields");
      }
    }
  }

  /**
   * A proxy is a subclass with a constructor without parameters. Quarkus changes the user's own
   * classes to allow that, as far as their superclasses let it.
   */
  private static boolean canHaveProxy(Bean bean) {
    Class<?> type = bean.implementationType();
    if (type.isRecord() || type.isSealed() || type.isPrimitive() || type.isArray()) {
      return false;
    } else if (type.getName().startsWith("java.")) {
      return !Modifier.isFinal(type.getModifiers());
    }
    return type.isInterface()
        || hasPlainConstructor(type)
        || hasPlainConstructor(type.getSuperclass());
  }

  private static boolean hasPlainConstructor(Class<?> type) {
    return Stream.of(type.getDeclaredConstructors())
        .anyMatch(each -> each.getParameterCount() == 0);
  }

  static void checkNames(List<Bean> beans) {
    Map<String, List<Bean>> byName = new TreeMap<>();
    for (Bean bean : beans) {
      bean.name()
          .ifPresent(name -> byName.computeIfAbsent(name, unused -> new ArrayList<>()).add(bean));
    }
    byName.forEach(
        (name, named) -> {
          List<Bean> preferred = AmbiguityRules.preferred(named);
          if (preferred.size() > 1) {
            throw new UserError(
                "%s and %s both have the name %s; change one @Named"
                    .formatted(preferred.get(0), preferred.get(1), name));
          }
        });
  }
}
