package dev.glomers.config.required;

import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.build.compatible.spi.AnnotationBuilder;
import jakarta.enterprise.inject.build.compatible.spi.BuildCompatibleExtension;
import jakarta.enterprise.inject.build.compatible.spi.ClassConfig;
import jakarta.enterprise.inject.build.compatible.spi.DeclarationConfig;
import jakarta.enterprise.inject.build.compatible.spi.Enhancement;
import jakarta.enterprise.inject.build.compatible.spi.FieldConfig;
import jakarta.enterprise.inject.build.compatible.spi.MethodConfig;
import jakarta.enterprise.inject.build.compatible.spi.ParameterConfig;
import jakarta.enterprise.inject.build.compatible.spi.Parameters;
import jakarta.enterprise.inject.build.compatible.spi.Synthesis;
import jakarta.enterprise.inject.build.compatible.spi.SyntheticBeanCreator;
import jakarta.enterprise.inject.build.compatible.spi.SyntheticComponents;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.lang.model.AnnotationInfo;
import jakarta.enterprise.lang.model.types.Type;
import jakarta.enterprise.util.Nonbinding;
import jakarta.inject.Inject;
import jakarta.inject.Qualifier;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.LinkedHashSet;
import java.util.Set;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/**
 * A CDI build extension that postpones the check of a required {@code @ConfigProperty} until its
 * bean is created. The extension replaces the qualifier by {@link Deferred}, which Quarkus does not
 * check at startup, and adds the beans that supply the values. Quarkus finds this class as a
 * service, and runs it during the build.
 */
public final class RequiredPropertyExtension implements BuildCompatibleExtension {
  /** Matches the types that can represent a missing value, which Quarkus never checks. */
  private static final String CONTAINER_TYPES =
      "java\\.util\\.Optional.*|.*\\.(Instance|Provider|Supplier|ConfigValue)";

  /** The types of all injection points whose qualifier was replaced. */
  private final Set<Type> deferredTypes = new LinkedHashSet<>();

  /** Takes the place of a {@code @ConfigProperty} that has no default value. */
  @Qualifier
  @Retention(RetentionPolicy.RUNTIME)
  public @interface Deferred {
    /** The name of the property. */
    @Nonbinding
    String value() default "";
  }

  /**
   * Replaces the qualifiers in one class. This method visits every class, because the filter {@code
   * withAnnotations} makes Quarkus warn about annotation classes that are not on the class path.
   */
  @Enhancement(types = Object.class, withSubtypes = true)
  public void deferRequiredProperties(ClassConfig bean) {
    for (FieldConfig field : bean.fields()) {
      String defaultName = field.info().declaringClass().name() + "." + field.info().name();
      if (!field.info().isFinal() && defer(field, field.info().type(), defaultName)) {
        // Quarkus injects a field that has only a qualifier, but it must see that qualifier first.
        if (!field.info().hasAnnotation(Inject.class)) {
          field.addAnnotation(Inject.class);
        }
      }
    }
    Set<MethodConfig> methods = new LinkedHashSet<>(bean.constructors());
    methods.addAll(bean.methods());
    for (MethodConfig method : methods) {
      for (ParameterConfig parameter : method.parameters()) {
        String defaultName = method.info().declaringClass().name() + "." + parameter.info().name();
        defer(parameter, parameter.info().type(), defaultName);
      }
    }
  }

  /** Replaces an injection point's qualifier if it requires a property, and returns true if so. */
  private boolean defer(DeclarationConfig injectionPoint, Type type, String defaultName) {
    AnnotationInfo property = injectionPoint.info().annotation(ConfigProperty.class);
    if (property == null
        || !property.member("defaultValue").asString().equals(ConfigProperty.UNCONFIGURED_VALUE)
        || isContainer(type)) {
      return false;
    }
    String name = property.member("name").asString();
    if (name.isEmpty()) {
      name = defaultName.replace('$', '.');
    }
    injectionPoint.removeAnnotation(annotation -> annotation.name().equals(property.name()));
    injectionPoint.addAnnotation(AnnotationBuilder.of(Deferred.class).value(name).build());
    deferredTypes.add(type);
    return true;
  }

  private static boolean isContainer(Type type) {
    Type rawType = type.isParameterizedType() ? type.asParameterizedType().genericClass() : type;
    return rawType.isClass() && rawType.asClass().declaration().name().matches(CONTAINER_TYPES);
  }

  /** Adds one bean that has all the types that the deferred properties are injected as. */
  @Synthesis
  public void addValueBean(SyntheticComponents components) {
    if (!deferredTypes.isEmpty()) {
      var bean = components.addBean(Object.class);
      deferredTypes.forEach(bean::type);
      bean.qualifier(Deferred.class).scope(Dependent.class).createWith(ValueCreator.class);
    }
  }

  /** Reads a deferred property at run time, when a bean injects it. */
  public static final class ValueCreator implements SyntheticBeanCreator<Object> {
    @Override
    public Object create(Instance<Object> lookup, Parameters unused) {
      InjectionPoint injectionPoint = lookup.select(InjectionPoint.class).get();
      Deferred property =
          injectionPoint.getQualifiers().stream()
              .filter(Deferred.class::isInstance)
              .map(Deferred.class::cast)
              .findFirst()
              .orElseThrow();
      return RequiredProperties.valueOf(
          property.value(),
          injectionPoint.getType(),
          ConfigProperty.UNCONFIGURED_VALUE,
          ConfigProvider.getConfig());
    }
  }
}
