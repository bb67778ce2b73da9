package org.teavm.classlib.java.lang.reflect;

import dev.glomers.browser.patch.Patch;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.stream.Stream;

/**
 * The browser's {@link RecordComponent}. TeaVM keeps no metadata about records, so each component
 * is derived from the record's field of the same name.
 */
public final class TRecordComponent {
  private final Field field;

  public TRecordComponent(Field field) {
    this.field = field;
  }

  /** This patch is here because only the class library can name its own classes. */
  @Patch(value = Class.class, adds = true)
  public static RecordComponent[] getRecordComponents(Class<?> self) {
    return Stream.of(self.getDeclaredFields())
        .<Object>map(field -> new TRecordComponent(field))
        .toArray(RecordComponent[]::new);
  }

  public String getName() {
    return field.getName();
  }

  public Class<?> getType() {
    return field.getType();
  }

  public Type getGenericType() {
    return field.getGenericType();
  }

  public Method getAccessor() throws NoSuchMethodException {
    return field.getDeclaringClass().getDeclaredMethod(getName());
  }
}
