package dev.glomers.injection.discovery;

import jakarta.enterprise.context.Dependent;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.util.Optional;

/** A bean whose instances come from a producer method or a producer field of another bean. */
public final class ProducerBean extends Bean {
  private final Bean declaringBean;
  private final Member producer;

  ProducerBean(Bean declaringBean, Member producer) {
    super((AnnotatedElement) producer, typeOf(producer), defaultName(producer), Dependent.class);
    this.declaringBean = declaringBean;
    this.producer = producer;
  }

  private static Type typeOf(Member producer) {
    return producer instanceof Method method
        ? method.getGenericReturnType()
        : ((Field) producer).getGenericType();
  }

  /** Returns the name of the producer, or that of its JavaBeans property if it is a getter. */
  private static String defaultName(Member producer) {
    String name = producer.getName();
    if (producer instanceof Field || !name.matches("(get|is)[A-Z].*")) {
      return name;
    }
    String property = name.replaceFirst("get|is", "");
    boolean beginsWithAcronym = property.matches("[A-Z]{2}.*");
    return beginsWithAcronym ? property : lowerCaseFirst(property);
  }

  /** Returns the producer method or field. */
  public Member producer() {
    return producer;
  }

  @Override
  public Optional<Bean> declaringBean() {
    return Optional.of(declaringBean);
  }

  @Override
  public String toString() {
    return Members.describe(producer);
  }
}
