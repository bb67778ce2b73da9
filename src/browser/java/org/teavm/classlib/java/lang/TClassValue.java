package org.teavm.classlib.java.lang;

import java.util.HashMap;
import java.util.Map;

/** The browser's {@link ClassValue}: a cache with one value per class, for a single thread. */
public abstract class TClassValue<T> {
  private final Map<Class<?>, T> values = new HashMap<>();

  protected abstract T computeValue(Class<?> type);

  public T get(Class<?> type) {
    T value = values.get(type);
    if (value == null) {
      value = computeValue(type);
      values.put(type, value);
    }
    return value;
  }
}
