package dev.glomers.simulation.injection;

import io.quarkus.arc.All;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.inject.Inject;
import jakarta.inject.Provider;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Decides which beans the injection points of one bean receive (CDI's typesafe resolution). */
record Resolver(BeanCatalog catalog, Settings settings) {
  private static final String SELECTED_ALTERNATIVES = "quarkus.arc.selected-alternatives";

  /** Returns the recipe of a bean that is not {@link BuiltIn}. */
  Recipe recipe(Bean bean) {
    if (bean.source() instanceof Field producer) {
      return new Recipe(new Call(producer, List.of()), List.of());
    } else if (bean.source() instanceof Method producer) {
      return new Recipe(call(producer, List.of()), List.of());
    }
    Class<?> type = (Class<?>) bean.source();
    List<Type> supertypes = Types.closure(Types.declaredBy(type));
    List<Method> methods =
        Members.methods(type).stream().filter(m -> !Members.isStatic(m)).toList();
    List<Call> initialization = new ArrayList<>();
    for (Class<?> declaring : Members.hierarchy(type)) {
      for (Field field : Members.injectedFields(declaring)) {
        Site site = site(field, field, field.getName(), field.getGenericType(), supertypes);
        initialization.add(new Call(field, List.of(resolve(site))));
      }
      methods.stream()
          .filter(m -> m.getDeclaringClass() == declaring && m.isAnnotationPresent(Inject.class))
          .forEach(method -> initialization.add(call(method, supertypes)));
    }
    methods.stream()
        .filter(method -> method.isAnnotationPresent(PostConstruct.class))
        .forEach(method -> initialization.add(call(method, supertypes)));
    return new Recipe(call(Members.constructor(type), supertypes), initialization);
  }

  /**
   * Resolves the parameters of a constructor or method.
   *
   * @param supertypes the types of the bean, which give an inherited member its type arguments
   */
  Call call(Executable member, List<Type> supertypes) {
    List<Dependency> arguments = new ArrayList<>();
    for (Parameter parameter : member.getParameters()) {
      Site site =
          site(
              member, parameter, parameter.getName(), parameter.getParameterizedType(), supertypes);
      boolean isEvent = parameter.isAnnotationPresent(Observes.class);
      arguments.add(isEvent ? new Dependency.Trigger(site) : resolve(site));
    }
    return new Call(member, arguments);
  }

  private static Site site(
      Member member, AnnotatedElement element, String name, Type type, List<Type> supertypes) {
    return new Site(member, name, Types.substitute(type, supertypes), Annotations.of(element));
  }

  private Dependency resolve(Site site) {
    Limitations.check(site);
    Class<?> type = Types.raw(site.type());
    if (type == InjectionPoint.class) {
      return new Dependency.Trigger(site);
    } else if (type == Event.class) {
      return new Dependency.Events(site.ofTypeArgument());
    } else if (type == List.class && site.isAnnotationPresent(All.class)) {
      Site element = site.ofTypeArgument();
      Set<Qualifier> qualifiers = Qualifier.among(site.annotations());
      qualifiers.removeIf(qualifier -> qualifier.type() == All.class);
      return new Dependency.Every(element, Bean.preferred(lookUp(element, qualifiers)));
    } else if (type == Instance.class || type == Provider.class) {
      Site element = site.ofTypeArgument();
      List<Bean> candidates = lookUp(element, element.requiredQualifiers());
      // Only an Instance lets its user ask whether there is exactly one bean.
      return type == Instance.class
          ? new Dependency.Lazy(element, candidates, /* isProvider= */ false)
          : new Dependency.Lazy(
              element, List.of(choose(element, candidates)), /* isProvider= */ true);
    }
    return new Dependency.Single(site, choose(site, candidates(site, site.requiredQualifiers())));
  }

  private List<Bean> lookUp(Site element, Set<Qualifier> qualifiers) {
    Limitations.check(element);
    return candidates(element, qualifiers).stream()
        .filter(bean -> settings.allowsLookup(bean.annotations()))
        .toList();
  }

  private List<Bean> candidates(Site site, Set<Qualifier> qualifiers) {
    List<Bean> matching = enabled(catalog.matching(site.type(), qualifiers));
    return matching.isEmpty() ? BuiltInBeans.ofQuarkus(site).stream().toList() : matching;
  }

  /** Returns the beans that exist in a real node, or fails if only Quarkus's build knows that. */
  List<Bean> enabled(List<Bean> beans) {
    for (Bean bean : beans) {
      if (!bean.isEnabled() && settings.text(SELECTED_ALTERNATIVES).isPresent()) {
        throw InjectionException.unsupported(
            bean, SELECTED_ALTERNATIVES, "enable an alternative with @Priority");
      }
    }
    return beans.stream().filter(Bean::isEnabled).filter(this::meetsBuildConditions).toList();
  }

  boolean meetsBuildConditions(Bean bean) {
    return new BuildConditions(settings).areMetBy(bean);
  }

  private Bean choose(Site site, List<Bean> candidates) {
    if (!candidates.isEmpty()) {
      return unambiguous(site + " needs " + site.describeRequirement(), candidates);
    }
    return catalog
        .ofClass(Types.raw(site.type()))
        .filter(bean -> bean.isEnabled() && bean.matches(site.type(), site.requiredQualifiers()))
        .orElseThrow(
            () ->
                new InjectionException(
                    ("%s needs %s, but the simulator has no such bean; check the qualifiers, or"
                            + " define the bean in your project")
                        .formatted(site, site.describeRequirement())));
  }

  /** Returns the preferred bean among one or more candidates. */
  static Bean unambiguous(String requirement, List<Bean> candidates) {
    List<Bean> preferred = Bean.preferred(candidates);
    if (preferred.size() > 1) {
      String names = preferred.stream().map(Bean::toString).collect(Collectors.joining(" and "));
      throw new InjectionException(
          "%s, which is ambiguous between %s; tell them apart with a qualifier"
              .formatted(requirement, names));
    }
    return preferred.get(0);
  }
}
