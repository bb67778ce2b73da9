package dev.glomers.config;

import dev.glomers.part.PartConfig;
import dev.glomers.part.TestOption;
import dev.glomers.support.index.ClassIndex;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.ConfigMappings.ConfigClass;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.AnnotationTarget;
import org.jboss.jandex.AnnotationValue;
import org.jboss.jandex.Type;

/** Lists the properties that the application declares, except the deprecated ones. */
public final class PropertyNames {
  /** The prefix of the properties that set the options of a part's test. */
  public static final String FIRST_TEST_PREFIX = PartConfig.PREFIX + ".";

  /** The prefix of the properties in which a part's second test differs from its first. */
  public static final String SECOND_TEST_PREFIX = PartConfig.PREFIX + ".again.";

  private PropertyNames() {}

  /** Returns the names of all declared properties. */
  public static Set<String> all() {
    Set<String> names = new LinkedHashSet<>(ofTestOptions());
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

  /** Returns the names of the properties that set the options of the first and the second test. */
  public static List<String> ofTestOptions() {
    return TestOption.ALL.stream()
        .flatMap(option -> Stream.of(option.name(), option.name() + "[*]"))
        .flatMap(suffix -> Stream.of(FIRST_TEST_PREFIX + suffix, SECOND_TEST_PREFIX + suffix))
        .toList();
  }

  /** Returns the names in the application's {@code @ConfigProperty} annotations. */
  public static List<String> ofInjectionPoints() {
    return ClassIndex.index().getAnnotations(ConfigProperty.class).stream()
        .filter(usage -> usage.target().kind() != AnnotationTarget.Kind.METHOD)
        .map(PropertyNames::nameIn)
        .distinct()
        .toList();
  }

  /** Returns the classes as which properties are injected, including their type arguments. */
  public static Set<String> injectedTypeNames() {
    Set<String> names = new TreeSet<>();
    for (AnnotationInstance usage : ClassIndex.index().getAnnotations(ConfigProperty.class)) {
      AnnotationTarget target = usage.target();
      if (target.kind() == AnnotationTarget.Kind.FIELD) {
        addClassNames(target.asField().type(), names);
      } else if (target.kind() == AnnotationTarget.Kind.METHOD_PARAMETER) {
        addClassNames(target.asMethodParameter().type(), names);
      }
    }
    return names;
  }

  private static void addClassNames(Type type, Set<String> names) {
    switch (type.kind()) {
      case CLASS -> names.add(type.name().toString());
      case ARRAY -> addClassNames(type.asArrayType().elementType(), names);
      case PARAMETERIZED_TYPE ->
          type.asParameterizedType().arguments().forEach(each -> addClassNames(each, names));
      default -> {
        // A primitive type needs no reflection.
      }
    }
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
