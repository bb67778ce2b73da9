package dev.glomers.injection.resolution;

import dev.glomers.injection.discovery.BuiltInBean.Kind;
import dev.glomers.injection.discovery.InjectionPoint;
import dev.glomers.part.Part;
import dev.glomers.part.Refusals;
import dev.glomers.support.error.InvalidSettingException;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.SmallRyeConfig;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** A part's configuration, in the forms in which beans inject it. All runs share this object. */
public final class InjectedConfig {
  private final Part part;
  private final Map<Class<?>, Object> mappings = new ConcurrentHashMap<>();

  InjectedConfig(Part part) {
    this.part = part;
  }

  public SmallRyeConfig all() {
    return part.configuration();
  }

  /** Adds the line to the failure of a bean that has refused the value of a property. */
  public Throwable locate(Throwable failure) {
    return failure instanceof InvalidSettingException invalid
        ? Refusals.locate(part, invalid)
        : failure;
  }

  /** Returns the value for an injection point whose type is a {@code @ConfigMapping} interface. */
  public Object mapping(InjectionPoint point) {
    return mappings.computeIfAbsent(point.rawType(), part::config);
  }

  /**
   * Returns the value for a {@link ConfigProperty}. The value is converted anew for each injection,
   * because nodes must not share a mutable value such as a list.
   */
  public Object property(InjectionPoint point) {
    String name = propertyName(point);
    String defaultValue = defaultValue(point);
    Class<?> type = point.rawType();
    if (type == Supplier.class) {
      return (Supplier<Object>) () -> property(point.ofTypeArgument());
    } else if (type == org.eclipse.microprofile.config.ConfigValue.class
        || type == ConfigValue.class) {
      ConfigValue value = all().getConfigValue(name);
      boolean hasDefault = !defaultValue.equals(ConfigProperty.UNCONFIGURED_VALUE);
      return value.getRawValue() == null && hasDefault ? value.withValue(defaultValue) : value;
    }
    return part.property(name, point.type(), defaultValue);
  }

  /** Throws an exception if a built-in bean is a setting, and its value is missing or invalid. */
  void check(Kind kind, InjectionPoint point) {
    if (kind == Kind.CONFIG_MAPPING) {
      mapping(point);
    } else if (kind == Kind.CONFIG_PROPERTY) {
      try {
        property(point);
      } catch (RuntimeException e) {
        throw InjectionException.causedBy(e, "cannot inject " + point + ": " + e.getMessage());
      }
    }
  }

  /** Returns the name in a {@link ConfigProperty}, or else the qualified name of the field. */
  public static String propertyName(InjectionPoint point) {
    String name = point.find(ConfigProperty.class).orElseThrow().name();
    return name.isEmpty()
        ? point.member().getDeclaringClass().getCanonicalName() + "." + point.name()
        : name;
  }

  /**
   * Returns the default in a {@link ConfigProperty}, or {@link ConfigProperty#UNCONFIGURED_VALUE}.
   */
  public static String defaultValue(InjectionPoint point) {
    return point.find(ConfigProperty.class).orElseThrow().defaultValue();
  }
}
