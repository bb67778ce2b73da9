package dev.glomers.manual;

import static io.smallrye.config.common.utils.StringUtil.skewer;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.support.index.ClassIndex;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.ConfigMappings;
import io.smallrye.config.ConfigMappings.ConfigClass;
import io.smallrye.config.WithDefault;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Generates the manual's lists of properties and of their enum values from the {@link
 * ConfigMapping} interfaces and the first paragraphs of their Javadoc. Each interface and each enum
 * needs a section on the page that bears its simple name.
 */
class PropertiesReferenceTest {
  private static final String PAGE = "reference/properties.md";

  private static final Map<Type, String> TYPE_NAMES =
      Map.of(
          String.class, "string",
          Duration.class, "duration",
          int.class, "integer",
          long.class, "integer",
          OptionalDouble.class, "number");

  /** The comments of each type that this test has parsed, because parsing is slow. */
  private final Map<Class<?>, Map<String, String>> commentsByType = new HashMap<>();

  static List<Class<?>> mappings() {
    return ClassIndex.annotatedBy(ConfigMapping.class);
  }

  static Stream<Class<?>> enums() {
    return mappings().stream()
        .flatMap(mapping -> methodsByProperty(mapping).values().stream())
        .<Class<?>>map(Method::getReturnType)
        .filter(Class::isEnum)
        .distinct();
  }

  @ParameterizedTest
  @MethodSource("mappings")
  void pageListsEveryPropertyWithItsTypeDefaultAndJavadoc(Class<?> mapping) throws IOException {
    // Properties that one method declares, such as a goal and its limit, share an item.
    Map<Method, List<String>> namesByMethod = new LinkedHashMap<>();
    for (Map.Entry<String, Method> property : methodsByProperty(mapping).entrySet()) {
      namesByMethod
          .computeIfAbsent(property.getValue(), method -> new ArrayList<>())
          .add("**`" + property.getKey() + "`**");
    }
    StringBuilder list = new StringBuilder();
    for (Map.Entry<Method, List<String>> item : namesByMethod.entrySet()) {
      Method method = item.getKey();
      String heading =
          "%s (%s%s)"
              .formatted(
                  String.join(", ", item.getValue()),
                  describeType(method.getGenericReturnType()),
                  describeDefault(method.getAnnotation(WithDefault.class)));
      list.append(
          listItem(heading + "<br> " + comment(method.getDeclaringClass(), method.getName())));
    }
    new GeneratedSection(PAGE, mapping.getSimpleName()).assertIsUpToDate(list.toString());
  }

  @ParameterizedTest
  @MethodSource("enums")
  void pageListsEveryValueOfAnEnumWithItsJavadoc(Class<?> type) throws IOException {
    StringBuilder list = new StringBuilder();
    for (String name : constantNames(type)) {
      list.append(listItem("**`" + skewer(name) + "`**: " + comment(type, name)));
    }
    new GeneratedSection(PAGE, type.getSimpleName()).assertIsUpToDate(list.toString());
  }

  /** Returns the methods of a mapping, sorted by the full names of their properties. */
  private static Map<String, Method> methodsByProperty(Class<?> mapping) {
    Map<String, Method> methods = new TreeMap<>();
    // SmallRye Config appends [*] to the name of a list.
    ConfigMappings.getProperties(ConfigClass.configClass(mapping))
        .forEach((name, property) -> methods.put(name.replace("[*]", ""), property.getMethod()));
    return methods;
  }

  private static List<String> constantNames(Class<?> type) {
    return Stream.of(type.getEnumConstants()).map(constant -> ((Enum<?>) constant).name()).toList();
  }

  private static String describeType(Type type) {
    if (type instanceof ParameterizedType generic && generic.getRawType().equals(Optional.class)) {
      return describeType(generic.getActualTypeArguments()[0]);
    } else if (type instanceof ParameterizedType generic
        && generic.getRawType().equals(List.class)) {
      return "list";
    } else if (type instanceof Class<?> plain && plain.isEnum()) {
      return constantNames(plain).stream()
          .map(name -> "`" + skewer(name) + "`")
          .collect(joining(", ", "one of ", ""));
    }
    return Objects.requireNonNull(TYPE_NAMES.get(type), "TYPE_NAMES has no entry for " + type);
  }

  private static String describeDefault(WithDefault annotation) {
    if (annotation == null) {
      return "";
    }
    String value = annotation.value();
    if (value.startsWith("${")) {
      // The default is another property, as in ${glomers.durability:memory}.
      return "; default: the value of `" + value.replaceAll("^\\$\\{|[:}].*", "") + "`";
    }
    // The Javadoc explains an expression at the end of a list.
    return "; default: `" + value.replaceFirst(",\\$\\{.*", "").replace(",", "`, `") + "`";
  }

  private String comment(Class<?> type, String member) throws IOException {
    if (!commentsByType.containsKey(type)) {
      commentsByType.put(type, JavadocMarkdown.readComments(type));
    }
    String comment = commentsByType.get(type).getOrDefault(member, "");
    assertThat(comment).as("the Javadoc of %s.%s", type.getSimpleName(), member).isNotBlank();
    return comment;
  }

  /** Formats one line of Markdown as a list item, wrapped like the rest of the page. */
  private static String listItem(String text) {
    return LineWrapper.wrap("- " + text, "  ") + "\n";
  }
}
