package dev.glomers.browser.patch;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/** A type such as {@code List<Long>} that the generated code of a {@code TypeReference} returns. */
public final class GenericType implements ParameterizedType {
  private final Type rawType;
  private final Type[] arguments;

  public GenericType(Type rawType, Type[] arguments) {
    this.rawType = rawType;
    this.arguments = arguments;
  }

  @Override
  public Type[] getActualTypeArguments() {
    return arguments;
  }

  @Override
  public Type getRawType() {
    return rawType;
  }

  @Override
  public @Nullable Type getOwnerType() {
    return null;
  }
}
