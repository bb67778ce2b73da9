package dev.glomers.browser.config;

import io.smallrye.config.ConfigMapping;
import java.lang.reflect.Proxy;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The properties of one part, as texts, as typed values or as a configuration interface. */
public final class PartProperties {
  private final Map<String, String> configured;
  private final Map<String, String> overrides;

  PartProperties(Map<String, String> configured, Map<String, String> overrides) {
    this.configured = configured;
    this.overrides = overrides;
  }

  public boolean declares(String name) {
    return configured.containsKey(name);
  }

  /**
   * Returns the text of a property, applying any override and following any reference.
   *
   * @throws IllegalArgumentException if the part does not declare the property
   */
  public String text(String name) {
    String configuredText = configured.get(name);
    if (configuredText == null) {
      throw new IllegalArgumentException(name + ": no such property");
    }
    String text = overrides.getOrDefault(name, configuredText);
    if (text.startsWith("${")) {
      String referencedName = text.substring(2).split("[:}]", -1)[0];
      return text(referencedName);
    }
    return text;
  }

  /**
   * Returns a property converted to a type, or empty if the property has no value.
   *
   * @param defaultValue the text of a property that is not declared, or the empty string for none
   */
  public Optional<Object> value(String name, Class<?> type, String defaultValue) {
    String text = declares(name) ? text(name) : defaultValue;
    return text.isEmpty()
        ? Optional.empty()
        : Optional.of(PropertyConverter.convert(name, text, type));
  }

  /** Returns an implementation of an interface that is annotated with {@link ConfigMapping}. */
  public Object mapping(Class<?> type) {
    return valueOrGroup(type.getAnnotation(ConfigMapping.class).prefix(), type);
  }

  /**
   * Returns a property converted to the given type. For a configuration interface, returns a proxy
   * whose methods return the properties that have the given name as their prefix.
   */
  private Object valueOrGroup(String name, Type type) {
    if (type instanceof Class<?> group && group.isInterface()) {
      Map<String, Object> values = new HashMap<>();
      for (var method : group.getMethods()) {
        String kebabCaseName = method.getName().replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT);
        values.put(
            method.getName(),
            valueOrGroup(name + "." + kebabCaseName, method.getGenericReturnType()));
      }
      return Proxy.newProxyInstance(
          group.getClassLoader(),
          new Class<?>[] {group},
          (proxy, method, arguments) -> values.get(method.getName()));
    }
    return PropertyConverter.convert(name, text(name), type);
  }
}
