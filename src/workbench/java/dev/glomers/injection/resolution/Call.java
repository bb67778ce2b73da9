package dev.glomers.injection.resolution;

import jakarta.enterprise.inject.CreationException;
import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A call of a constructor or method with injected arguments. For a field, a call with one argument
 * is an assignment, and a call without arguments is a read.
 */
public record Call(Member member, List<Dependency> arguments) {
  public Call {
    ((AccessibleObject) member).setAccessible(true);
  }

  /** Makes the call. As in a real node, only a checked exception is wrapped. */
  public @Nullable Object invoke(@Nullable Object target, @Nullable Object[] values) {
    try {
      if (member instanceof Constructor<?> constructor) {
        return constructor.newInstance(values);
      } else if (member instanceof Method method) {
        return method.invoke(target, values);
      } else if (values.length == 0) {
        return ((Field) member).get(target);
      }
      ((Field) member).set(target, values[0]);
      return null;
    } catch (InvocationTargetException e) {
      if (e.getCause() instanceof RuntimeException unchecked) {
        throw unchecked;
      } else if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw new CreationException(e.getCause());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }
}
