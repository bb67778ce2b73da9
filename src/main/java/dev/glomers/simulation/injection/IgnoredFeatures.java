package dev.glomers.simulation.injection;

import dev.glomers.simulation.inspection.Caveat;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.ObservesAsync;
import jakarta.enterprise.event.Reception;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.InterceptorBinding;
import java.io.Serializable;
import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;

/** Finds the features of CDI that a bean uses, and without which the simulator runs that bean. */
final class IgnoredFeatures {
  private final List<Caveat> caveats = new ArrayList<>();

  private IgnoredFeatures() {}

  static List<Caveat> of(Bean bean, List<Class<?>> decorators) {
    IgnoredFeatures features = new IgnoredFeatures();
    if (bean.source() instanceof Class<?> type) {
      features.addInterceptors(bean, bean.annotations());
      Constructor<?> constructor = Members.constructor(type);
      features.addInterceptors(Members.describe(constructor), Annotations.of(constructor));
      Members.methods(type).forEach(features::addMethod);
      decorators.forEach(decorator -> features.addDecorator(type, decorator));
    }
    return features.caveats;
  }

  private void addMethod(Method method) {
    String user = Members.describe(method);
    addInterceptors(user, Annotations.of(method));
    if (Members.hasParameterWith(method, ObservesAsync.class)) {
      add(user, "@ObservesAsync", "use @Observes");
    }
    for (Annotation[] annotations : method.getParameterAnnotations()) {
      if (Annotations.find(List.of(annotations), Observes.class)
          .filter(observes -> observes.notifyObserver() == Reception.IF_EXISTS)
          .isPresent()) {
        add(user, "Reception.IF_EXISTS", "remove notifyObserver from @Observes");
      }
    }
  }

  private void addInterceptors(Object user, List<Annotation> annotations) {
    for (Annotation annotation : annotations) {
      Class<?> type = annotation.annotationType();
      if (type == AroundInvoke.class || type.isAnnotationPresent(InterceptorBinding.class)) {
        add(
            user,
            "the interceptor annotation @" + type.getSimpleName(),
            "remove it, and call the interceptor's code directly if the node needs it");
      }
    }
  }

  private void addDecorator(Class<?> type, Class<?> decorator) {
    if (Types.closure(decorator).stream()
        .map(Types::raw)
        .filter(decorated -> decorated.isInterface() && decorated != Serializable.class)
        .anyMatch(decorated -> decorated.isAssignableFrom(type))) {
      add(
          type.getName(),
          "the decorator " + decorator.getName(),
          "wrap the bean in a producer method");
    }
  }

  private void add(Object user, String feature, String advice) {
    caveats.add(
        new Caveat("%s uses %s, which the simulator ignores; %s".formatted(user, feature, advice)));
  }
}
