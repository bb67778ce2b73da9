package dev.glomers.injection.container;

import dev.glomers.injection.discovery.Bean;
import dev.glomers.injection.discovery.InjectionPoint;
import dev.glomers.injection.discovery.Qualifier;
import dev.glomers.injection.resolution.AmbiguityRules;
import jakarta.enterprise.inject.AmbiguousResolutionException;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.UnsatisfiedResolutionException;
import jakarta.enterprise.util.TypeLiteral;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An injected {@link Instance}, which chooses among its beans at each call.
 *
 * @param candidates the beans that have the required type and qualifiers
 * @param instances returns an instance of a bean, from the container of one incarnation
 */
record SimulatedInstance<T>(
    InjectionPoint point, List<Bean> candidates, Function<Bean, @Nullable Object> instances)
    implements Instance<T> {
  @Override
  public @Nullable T get() {
    return instanceOf(onlyBean());
  }

  private Bean onlyBean() {
    List<Bean> beans = AmbiguityRules.preferred(candidates);
    if (beans.isEmpty()) {
      throw new UnsatisfiedResolutionException("no bean matches " + point);
    } else if (beans.size() > 1) {
      throw new AmbiguousResolutionException("several beans match " + point + ": " + beans);
    }
    return beans.get(0);
  }

  @SuppressWarnings("unchecked") // Every candidate has the type T.
  private @Nullable T instanceOf(Bean bean) {
    return (T) instances.apply(bean);
  }

  @Override
  public Iterator<T> iterator() {
    return AmbiguityRules.preferred(candidates).stream().map(this::instanceOf).iterator();
  }

  @Override
  public Instance<T> select(Annotation... qualifiers) {
    return narrow(Object.class, qualifiers);
  }

  @Override
  public <U extends T> Instance<U> select(Class<U> subtype, Annotation... qualifiers) {
    return narrow(subtype, qualifiers);
  }

  @Override
  public <U extends T> Instance<U> select(TypeLiteral<U> subtype, Annotation... qualifiers) {
    return narrow(subtype.getType(), qualifiers);
  }

  private <U> Instance<U> narrow(Type type, Annotation[] annotations) {
    Set<Qualifier> qualifiers = Qualifier.among(List.of(annotations));
    return new SimulatedInstance<>(
        point, candidates.stream().filter(b -> b.matches(type, qualifiers)).toList(), instances);
  }

  @Override
  public boolean isUnsatisfied() {
    return candidates.isEmpty();
  }

  @Override
  public boolean isAmbiguous() {
    return AmbiguityRules.preferred(candidates).size() > 1;
  }

  // A challenge that calls one of the remaining methods has a caveat, which names the call.

  @Override
  public void destroy(T instance) {
    throw new UnsupportedOperationException("the simulator cannot destroy a bean");
  }

  @Override
  public Handle<T> getHandle() {
    throw new UnsupportedOperationException("the simulator has no handles of beans");
  }

  @Override
  public Iterable<? extends Handle<T>> handles() {
    return List.of(getHandle());
  }
}
