package dev.glomers.browser.build;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.glomers.browser.config.PartProperties;
import dev.glomers.config.Configuration;
import dev.glomers.explanation.Explanation;
import dev.glomers.history.JepsenForm;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.Tuple;
import dev.glomers.simulation.fault.Fault;
import org.teavm.extension.introspect.IntrospectClass;
import org.teavm.extension.introspect.IntrospectMethod;
import org.teavm.extension.spi.reflection.SimpleReflectionPolicy;

/**
 * Selects the classes that support reflection in the browser build; TeaVM removes the metadata of
 * all others. The JSON mapping needs records, and {@link PartProperties} needs the configuration
 * interfaces.
 */
public final class BrowserReflectionPolicy extends SimpleReflectionPolicy {
  @Override
  protected void setup() {
    selectClasses(
            type ->
                isProjectClass(type)
                    && type.isRecord()
                    && !isInternal(type)
                    && type.declaredFields().stream()
                        .filter(INSTANCE)
                        .allMatch(field -> mayAppearInJson(field.type())))
        .reflectableFields(INSTANCE)
        .reflectableMethods(method -> method.isConstructor() || isAccessor(method));
    // A type with a @JsonValue method is written as the result of that method.
    selectClasses(
            type ->
                isProjectClass(type)
                    && type.declaredMethods().stream().anyMatch(withAnnotation(JsonValue.class)))
        .reflectableFields(INSTANCE)
        .reflectableMethods(
            method ->
                method.hasAnnotation(JsonValue.class)
                    || method.isConstructor()
                    || isAccessor(method));
    selectClasses(BrowserReflectionPolicy::mayBeConfigMapping)
        .reflectableMethods(ABSTRACT)
        .proxyable();
  }

  /**
   * Returns whether an interface may be a configuration mapping or one of its groups. The package
   * that reads the configuration has no mappings, and TeaVM cannot compile its use of SmallRye.
   */
  private static boolean mayBeConfigMapping(IntrospectClass<?> type) {
    return isProjectClass(type)
        && type.isInterface()
        && type.name().contains("Config")
        && !type.name().startsWith(Configuration.class.getPackageName() + ".");
  }

  private static boolean isProjectClass(IntrospectClass<?> type) {
    return type.name().startsWith("dev.glomers.");
  }

  /**
   * Returns whether a message could have a component of this type. A record that holds a function,
   * a future, a time or one of our stateful objects is never written as JSON, so its metadata would
   * only enlarge the build.
   */
  private static boolean mayAppearInJson(IntrospectClass<?> type) {
    if (!isProjectClass(type)) {
      return !type.name().matches("java.(time|util.function|util.concurrent).*");
    }
    return type.isRecord() || type.name().equals(Json.class.getName());
  }

  /**
   * Returns whether a record is known never to be JSON. That is true of the helpers of the
   * explanation and of the faults, and of each variant of one of our interfaces, such as an
   * anomaly's evidence. The only interfaces that messages implement are {@link Tuple}, {@link
   * JepsenForm} and their subtypes.
   */
  private boolean isInternal(IntrospectClass<?> type) {
    if (extending(Tuple.class).or(extending(JepsenForm.class)).test(type)) {
      return false;
    }
    return type.name().startsWith(Explanation.class.getPackageName())
        || inPackage(Fault.class.getPackageName()).test(type)
        || type.interfaces().stream().anyMatch(BrowserReflectionPolicy::isProjectClass);
  }

  private static boolean isAccessor(IntrospectMethod method) {
    return method.parameters().isEmpty()
        && method.declaringClass().declaredField(method.name()) != null;
  }
}
