package dev.glomers.support.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.config.DeclaredProperties;
import dev.glomers.manual.GeneratedSection;
import dev.glomers.part.TestOption;
import dev.glomers.simulation.Wiring;
import dev.glomers.support.index.ClassIndex;
import io.smallrye.config.ConfigMappings;
import jakarta.inject.Named;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.AnnotationTarget;
import org.jboss.jandex.DotName;
import org.jboss.jandex.Type;
import org.junit.jupiter.api.Test;

/** Generates the lists of {@link Shipped} from the application's classes. */
class ShippedReferenceTest {
  private static final Path SOURCE = Path.of("src/main/java/dev/glomers/support/text/Shipped.java");

  private static final String OUR_PACKAGES = "dev.glomers.";
  private static final String INDENT = " ".repeat(10);

  @Test
  void listsAreUpToDate() throws IOException {
    Set<String> durations = ours(declaredDurations());
    // The options of a test are plain numbers, and so are its limits to most users.
    durations.removeIf(name -> name.startsWith("part."));
    Set<String> others = ours(DeclaredProperties.all());
    others.removeAll(durations);
    others.removeIf(name -> name.endsWith("[*]"));
    Set<String> options = new TreeSet<>(TestOption.ALL.stream().map(TestOption::name).toList());

    Set<String> challenges = new TreeSet<>(Wiring.challengeNames());
    challenges.retainAll(valuesInOurClasses(Named.class, "value"));

    String source = Files.readString(SOURCE).replace("\r\n", "\n");
    String generated = withList(source, "CHALLENGES", challenges);
    generated = withList(generated, "TEST_OPTIONS", options);
    generated = withList(withList(generated, "DURATIONS", durations), "OTHER_PROPERTIES", others);

    if (Boolean.getBoolean(GeneratedSection.UPDATE_PROPERTY)) {
      Files.writeString(SOURCE, generated);
    } else {
      assertThat(source)
          .as("to regenerate %s, run ./mvnw test -Dtest='*ReferenceTest' -Dmanual.update", SOURCE)
          .isEqualTo(generated);
    }
  }

  /** Removes the properties of a learner who works in a clone, and the prefix of all others. */
  private static Set<String> ours(Collection<String> properties) {
    Set<String> foreign = new TreeSet<>(DeclaredProperties.ofInjectionPoints());
    foreign.removeAll(valuesInOurClasses(ConfigProperty.class, "name"));
    for (ConfigMappings.ConfigClass mapping : DeclaredProperties.mappings()) {
      if (!mapping.getType().getName().startsWith(OUR_PACKAGES)) {
        foreign.addAll(mapping.getProperties().keySet());
      }
    }
    List<String> names =
        properties.stream()
            .filter(name -> name.startsWith("glomers.") && !foreign.contains(name))
            .map(name -> name.substring("glomers.".length()))
            .toList();
    return new TreeSet<>(names);
  }

  private static Set<String> valuesInOurClasses(Class<?> annotation, String element) {
    return ClassIndex.index().getKnownClasses().stream()
        .filter(type -> type.name().toString().startsWith(OUR_PACKAGES))
        .flatMap(type -> type.annotations(DotName.createSimple(annotation)).stream())
        .filter(usage -> usage.value(element) != null)
        .map(usage -> usage.value(element).asString())
        .collect(Collectors.toSet());
  }

  /** Replaces the text block of a constant with words, in lines of at most 100 characters. */
  private static String withList(String source, String constant, Set<String> words) {
    String lines = (String.join(" ", words) + " ").replaceAll("(.{1,90}) ", INDENT + "$1\n");
    return source.replaceFirst(
        "(?s)(" + constant + " =.*?\"\"\"\n).*?\"\"\"",
        "$1" + Matcher.quoteReplacement(lines + INDENT + "\"\"\""));
  }

  private static Set<String> declaredDurations() {
    Set<String> names = new TreeSet<>();
    for (ConfigMappings.ConfigClass mapping : DeclaredProperties.mappings()) {
      ConfigMappings.getProperties(mapping)
          .forEach(
              (name, property) -> {
                if (isDuration(property.getMethod().getGenericReturnType().getTypeName())) {
                  names.add(name);
                }
              });
    }
    for (AnnotationInstance usage : ClassIndex.index().getAnnotations(ConfigProperty.class)) {
      if (usage.value("name") != null && isDuration(typeOf(usage.target()).toString())) {
        names.add(usage.value("name").asString());
      }
    }
    return names;
  }

  private static Type typeOf(AnnotationTarget target) {
    return switch (target.kind()) {
      case FIELD -> target.asField().type();
      case METHOD -> target.asMethod().returnType();
      case RECORD_COMPONENT -> target.asRecordComponent().type();
      default -> target.asMethodParameter().type();
    };
  }

  private static boolean isDuration(String typeName) {
    return typeName.contains(Duration.class.getName());
  }
}
