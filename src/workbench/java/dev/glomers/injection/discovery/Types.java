package dev.glomers.injection.discovery;

import java.lang.invoke.MethodType;
import java.lang.reflect.Array;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** CDI's rules for generic types. */
public final class Types {
  private Types() {}

  /** Returns the erasure of a type, with a primitive type replaced by its wrapper class. */
  public static Class<?> raw(Type type) {
    if (type instanceof ParameterizedType generic) {
      return raw(generic.getRawType());
    } else if (type instanceof WildcardType wildcard) {
      return raw(wildcard.getUpperBounds()[0]);
    } else if (type instanceof TypeVariable<?> variable) {
      return raw(variable.getBounds()[0]);
    } else if (type instanceof GenericArrayType array) {
      return Array.newInstance(raw(array.getGenericComponentType()), 0).getClass();
    }
    Class<?> plain = (Class<?>) type;
    return plain.isPrimitive() ? MethodType.methodType(plain).wrap().returnType() : plain;
  }

  /** Returns the {@code T} of a type such as {@code Provider<T>}, or Object for a raw type. */
  static Type argument(Type type) {
    if (type instanceof ParameterizedType generic) {
      Type argument = generic.getActualTypeArguments()[0];
      return argument instanceof WildcardType wildcard ? wildcard.getUpperBounds()[0] : argument;
    }
    return Object.class;
  }

  /** Returns the type that a class declares: {@code Box<T>} for the generic class {@code Box}. */
  static Type declaredBy(Class<?> type) {
    Type[] variables = type.getTypeParameters();
    return variables.length == 0 ? type : new Parameterized(type, List.of(variables));
  }

  /** Returns a type and all its supertypes, with their type arguments filled in. */
  public static List<Type> closure(Type type) {
    List<Type> supertypes = new ArrayList<>(List.of(raw(type).getGenericInterfaces()));
    if (raw(type).getGenericSuperclass() != null) {
      supertypes.add(raw(type).getGenericSuperclass());
    }
    List<Type> closure = new ArrayList<>(List.of(type));
    for (Type supertype : supertypes) {
      closure.addAll(closure(substitute(supertype, List.of(type))));
    }
    return closure;
  }

  /** Replaces the type variables in a type by the arguments that the given types have for them. */
  static Type substitute(Type type, List<Type> context) {
    if (type instanceof ParameterizedType generic) {
      return new Parameterized(
          raw(generic), arguments(generic).stream().map(t -> substitute(t, context)).toList());
    } else if (type instanceof TypeVariable<?> variable) {
      for (Type owner : context) {
        int index = List.of(raw(owner).getTypeParameters()).indexOf(variable);
        if (index >= 0 && owner instanceof ParameterizedType) {
          return arguments(owner).get(index);
        }
      }
    }
    return type;
  }

  /** Returns whether one of a bean's types satisfies the type that an injection point requires. */
  static boolean matches(Type required, Type offered) {
    if (raw(required) != raw(offered)) {
      return false;
    }
    List<Type> requiredArguments = arguments(required);
    List<Type> offeredArguments = arguments(offered);
    if (requiredArguments.isEmpty() || offeredArguments.isEmpty()) {
      // A raw type matches only arguments that say nothing.
      return Stream.concat(requiredArguments.stream(), offeredArguments.stream())
          .allMatch(argument -> raw(argument) == Object.class);
    }
    return IntStream.range(0, requiredArguments.size())
        .allMatch(i -> argumentMatches(requiredArguments.get(i), offeredArguments.get(i)));
  }

  private static boolean argumentMatches(Type required, Type offered) {
    if (offered instanceof TypeVariable) {
      return raw(offered).isAssignableFrom(raw(required))
          || (required instanceof WildcardType && raw(required).isAssignableFrom(raw(offered)));
    } else if (required instanceof WildcardType wildcard) {
      return raw(wildcard).isAssignableFrom(raw(offered))
          && Stream.of(wildcard.getLowerBounds())
              .allMatch(bound -> raw(offered).isAssignableFrom(raw(bound)));
    }
    return matches(required, offered);
  }

  private static List<Type> arguments(Type type) {
    return type instanceof ParameterizedType generic
        ? List.of(generic.getActualTypeArguments())
        : List.of();
  }

  /** A generic class with type arguments. The JDK's implementation is not public. */
  private record Parameterized(Class<?> type, List<Type> arguments) implements ParameterizedType {
    @Override
    public Type[] getActualTypeArguments() {
      return arguments.toArray(new Type[0]);
    }

    @Override
    public Type getRawType() {
      return type;
    }

    @Override
    public @Nullable Type getOwnerType() {
      return type.getDeclaringClass();
    }

    @Override
    public String toString() {
      return arguments.stream()
          .map(Type::getTypeName)
          .collect(Collectors.joining(", ", type.getName() + "<", ">"));
    }
  }
}
