package dev.glomers.config;

import dev.glomers.support.index.ClassIndex;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.ConfigMappings.ConfigClass;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.AnnotationTarget;
import org.jboss.jandex.AnnotationValue;

/**
 * Lists the properties that the application declares with {@code @ConfigMapping} or
 * {@code @ConfigProperty}.
 */
public final class DeclaredProperties {
  private DeclaredProperties() {}

  /** Returns the names of all declared properties. */
  public static Set<String> all() {
    Set<String> names = new LinkedHashSet<>();
    mappings().forEach(mapping -> names.addAll(new TreeSet<>(mapping.getProperties().keySet())));
    names.addAll(ofInjectionPoints());
    return names;
  }

  /** Returns the application's {@code @ConfigMapping} interfaces. */
  public static List<ConfigClass> mappings() {
    return ClassIndex.annotatedBy(ConfigMapping.class).stream()
        .map(ConfigClass::configClass)
        .toList();
  }

  /** Returns the names in the application's {@code @ConfigProperty} annotations. */
  public static List<String> ofInjectionPoints() {
    return ClassIndex.index().getAnnotations(ConfigProperty.class).stream()
        .filter(usage -> usage.target().kind() != AnnotationTarget.Kind.METHOD)
        .map(DeclaredProperties::nameIn)
        .distinct()
        .toList();
  }

  /** Returns the annotation's name, or else the default: the names of the class and the member. */
  private static String nameIn(AnnotationInstance property) {
    AnnotationValue name = property.value("name");
    if (name != null) {
      return name.asString();
    }
    AnnotationTarget target = property.target();
    String binaryName =
        switch (target.kind()) {
          case FIELD -> target.asField().declaringClass() + "." + target.asField().name();
          case RECORD_COMPONENT ->
              target.asRecordComponent().declaringClass() + "." + target.asRecordComponent().name();
          default ->
              target.asMethodParameter().method().declaringClass()
                  + "."
                  + target.asMethodParameter().name();
        };
    return binaryName.replace('$', '.');
  }
}
