package org.teavm.classlib.java.lang.reflect;

import dev.glomers.browser.Patch;
import java.lang.annotation.Annotation;
import java.lang.reflect.Executable;
import java.lang.reflect.Parameter;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The browser's {@link Parameter}, with only the methods that dependency injection needs. */
public final class TParameter {
  private final Executable executable;
  private final int index;

  public TParameter(Executable executable, int index) {
    this.executable = executable;
    this.index = index;
  }

  public Executable getDeclaringExecutable() {
    return executable;
  }

  @Patch(Executable.class)
  public static Parameter[] getParameters(Executable self) {
    return IntStream.range(0, self.getParameterCount())
        .<Object>mapToObj(i -> new TParameter(self, i))
        .toArray(Parameter[]::new);
  }

  public Class<?> getType() {
    return executable.getParameterTypes()[index];
  }

  public boolean isAnnotationPresent(Class<?> type) {
    return getAnnotation(type) != null;
  }

  public Annotation getAnnotation(Class<?> type) {
    return Stream.of(executable.getParameterAnnotations()[index])
        .filter(type::isInstance)
        .findFirst()
        .orElse(null);
  }
}
