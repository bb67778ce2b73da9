package dev.glomers.injection.resolution;

import dev.glomers.injection.discovery.Bean;
import dev.glomers.injection.discovery.ClassBean;
import dev.glomers.injection.discovery.Constructors;
import dev.glomers.injection.discovery.InjectionPoint;
import dev.glomers.injection.discovery.Members;
import dev.glomers.injection.discovery.Observer;
import dev.glomers.injection.discovery.ProducerBean;
import jakarta.annotation.PostConstruct;
import jakarta.inject.Inject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Lists the calls that create a bean or notify an observer, and resolves their arguments. */
record RecipeBuilder(Resolver resolver) {
  /** Returns the call that creates a {@link ClassBean} or a {@link ProducerBean}. */
  Call creationOf(Bean bean) {
    if (bean instanceof ClassBean classBean) {
      return callOf(constructorOf(classBean.beanClass()), classBean.beanClass());
    }
    Member producer = ((ProducerBean) bean).producer();
    return producer instanceof Method method
        ? callOf(method, method.getDeclaringClass())
        : new Call(producer, List.of());
  }

  /** Returns the call for one of the {@link #initializersOf} a class. */
  Call initializationOf(Member member, Class<?> beanClass) {
    return member instanceof Field field
        ? new Call(field, List.of(resolver.resolve(InjectionPoint.of(field, beanClass))))
        : callOf((Method) member, beanClass);
  }

  ResolvedObserver resolve(Observer observer) {
    // Only a class bean has observer methods.
    return new ResolvedObserver(
        observer,
        observer.method().map(method -> callOf(method, ((ClassBean) observer.bean()).beanClass())));
  }

  private Constructor<?> constructorOf(Class<?> type) {
    List<Constructor<?>> constructors = Constructors.candidates(type);
    if (constructors.isEmpty()) {
      throw resolver.rejection(
          "no constructor of " + type.getName() + " has @Inject; put it on one");
    } else if (constructors.size() > 1) {
      throw resolver.rejection(
          "several constructors of " + type.getName() + " have @Inject; keep it on only one");
    }
    return constructors.get(0);
  }

  /**
   * Returns the members that initialize an instance after its constructor. Each class of the
   * hierarchy, from the top down, has its fields injected and then its initializer methods called.
   * The {@link PostConstruct} methods come last.
   */
  static List<Member> initializersOf(Class<?> type) {
    List<Method> methods =
        Members.methods(type).stream().filter(method -> !Members.isStatic(method)).toList();
    List<Member> members = new ArrayList<>();
    for (Class<?> declaring : Members.hierarchy(type)) {
      members.addAll(Members.injectedFields(declaring));
      for (Method method : methods) {
        if (method.getDeclaringClass() == declaring && method.isAnnotationPresent(Inject.class)) {
          members.add(method);
        }
      }
    }
    for (Method method : methods) {
      if (method.isAnnotationPresent(PostConstruct.class)) {
        members.add(method);
      }
    }
    return members;
  }

  private Call callOf(Executable member, Class<?> beanClass) {
    List<Dependency> arguments =
        Stream.of(member.getParameters())
            .map(parameter -> resolver.resolve(InjectionPoint.of(parameter, beanClass)))
            .toList();
    return new Call(member, arguments);
  }
}
