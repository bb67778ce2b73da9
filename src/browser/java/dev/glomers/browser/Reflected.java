package dev.glomers.browser;

import jakarta.inject.Singleton;
import org.teavm.extension.introspect.IntrospectClass;
import org.teavm.extension.introspect.IntrospectMethod;
import org.teavm.extension.spi.reflection.SimpleReflectionPolicy;

/** What stays open to reflection: records for JSON, beans and configuration for their wiring. */
public final class Reflected extends SimpleReflectionPolicy {
  @Override
  protected void setup() {
    selectClasses(
            each ->
                isOurs(each)
                    && each.isRecord()
                    && each.declaredFields().stream()
                        .filter(INSTANCE)
                        .allMatch(field -> isData(field.type())))
        .reflectableFields(INSTANCE)
        .reflectableMethods(method -> method.isConstructor() || isAccessor(method));
    selectClasses(withAnnotation(Singleton.class))
        .reflectableMethods(IntrospectMethod::isConstructor);
    selectClasses(each -> isOurs(each) && each.isInterface() && each.name().contains("Config"))
        .reflectableMethods(ABSTRACT)
        .proxyable();
  }

  private static boolean isOurs(IntrospectClass<?> type) {
    return type.name().startsWith("dev.glomers.");
  }

  /** A record with a function or a working object in it is no message, and would only take room. */
  private static boolean isData(IntrospectClass<?> type) {
    return isOurs(type)
        ? type.isRecord() || type.name().matches(".*\\.Json(Writer.Writable)?")
        : !type.name().matches("java.(time|util.function|util.concurrent).*");
  }

  private static boolean isAccessor(IntrospectMethod method) {
    return method.parameters().isEmpty()
        && method.declaringClass().declaredField(method.name()) != null;
  }
}
