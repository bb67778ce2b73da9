package dev.glomers.simulation.injection;

import dev.glomers.part.Part;
import io.quarkus.arc.lookup.LookupIfProperty;
import io.quarkus.arc.lookup.LookupUnlessProperty;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.SmallRyeConfig;
import java.lang.annotation.Annotation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** A part's configuration, in the forms in which beans use it. All runs share this object. */
final class Settings {
  private final Part part;
  private final Map<Class<?>, Object> mappings = new ConcurrentHashMap<>();

  Settings(Part part) {
    this.part = part;
  }

  SmallRyeConfig configuration() {
    return part.configuration();
  }

  Object mapping(Class<?> type) {
    return mappings.computeIfAbsent(type, part::config);
  }

  /**
   * Returns the value for a {@link ConfigProperty}. The value is converted anew for each injection,
   * because nodes must not share a mutable value such as a list.
   */
  Object property(Site site) {
    String name = propertyName(site);
    String defaultValue = annotation(site).defaultValue();
    Class<?> type = Types.raw(site.type());
    if (type == Supplier.class) {
      return (Supplier<Object>) () -> property(site.ofTypeArgument());
    } else if (type == org.eclipse.microprofile.config.ConfigValue.class
        || type == ConfigValue.class) {
      ConfigValue value = configuration().getConfigValue(name);
      boolean hasDefault = !defaultValue.equals(ConfigProperty.UNCONFIGURED_VALUE);
      return value.getRawValue() == null && hasDefault ? value.withValue(defaultValue) : value;
    }
    return part.property(name, site.type(), defaultValue);
  }

  /**
   * Returns the name in a {@link ConfigProperty}, which defaults to that of the class and field.
   */
  static String propertyName(Site site) {
    String name = annotation(site).name();
    return name.isEmpty()
        ? site.member().getDeclaringClass().getCanonicalName() + "." + site.name()
        : name;
  }

  static ConfigProperty annotation(Site site) {
    return Annotations.find(site.annotations(), ConfigProperty.class).orElseThrow();
  }

  /** Returns whether the conditions among a bean's annotations let a lookup find the bean. */
  boolean allowsLookup(List<Annotation> annotations) {
    for (Annotation annotation : annotations) {
      if (annotation instanceof LookupIfProperty condition
          && !text(condition.name())
              .map(condition.stringValue()::equals)
              .orElse(condition.lookupIfMissing())) {
        return false;
      }
      if (annotation instanceof LookupUnlessProperty condition
          && !text(condition.name())
              .map(value -> !value.equals(condition.stringValue()))
              .orElse(condition.lookupIfMissing())) {
        return false;
      }
    }
    return true;
  }

  Optional<String> text(String name) {
    return configuration().getOptionalValue(name, String.class);
  }
}
