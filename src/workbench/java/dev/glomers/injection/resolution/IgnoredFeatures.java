package dev.glomers.injection.resolution;

import dev.glomers.injection.discovery.Annotations;
import dev.glomers.injection.discovery.Bean;
import dev.glomers.injection.discovery.ClassBean;
import dev.glomers.injection.discovery.Members;
import dev.glomers.injection.discovery.Types;
import dev.glomers.injection.inspection.Caveat;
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
import java.util.Map;

/** Finds uses of the features of CDI that the simulator ignores, such as interceptors. */
final class IgnoredFeatures {
  private final List<Caveat> caveats = new ArrayList<>();

  private IgnoredFeatures() {}

  /** Returns a caveat for each use of an ignored feature in the beans that have the recipes. */
  static List<Caveat> usedBy(Map<Bean, Recipe> recipes, List<Class<?>> decorators) {
    IgnoredFeatures features = new IgnoredFeatures();
    recipes.forEach(
        (bean, recipe) -> {
          if (bean instanceof ClassBean classBean) {
            features.addClass(classBean, (Constructor<?>) recipe.creation().member());
            decorators.forEach(
                decorator -> features.addDecorator(classBean.beanClass(), decorator));
          }
        });
    return features.caveats;
  }

  private void addClass(ClassBean bean, Constructor<?> constructor) {
    addInterceptors(bean.toString(), bean.annotations());
    addInterceptors(Members.describe(constructor), Annotations.of(constructor));
    Members.methods(bean.beanClass()).forEach(this::addMethod);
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

  private void addInterceptors(String user, List<Annotation> annotations) {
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

  private void add(String user, String feature, String advice) {
    caveats.add(
        new Caveat("%s uses %s, which the simulator ignores; %s".formatted(user, feature, advice)));
  }
}
