package dev.glomers.browser.build;

import com.fasterxml.jackson.core.type.TypeReference;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.glomers.browser.patch.MapperPatches;
import dev.glomers.protocol.BindingChoice;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds, at build time, the types of the challenges that need Jackson's mapper.
 *
 * <p>Nothing marks a record as a message. A record counts as read if a challenge uses its class
 * literal, as in {@code on.request(Add.class, ...)}, and as written if its name ends in {@code Ok}.
 * {@link MapperPatches} refuses a run whether or not this search has found the type.
 */
public final class MapperUsage {
  private final JavaClasses classes;

  MapperUsage(JavaClasses classes) {
    this.classes = classes;
  }

  public static MapperUsage ofChallenges() {
    return new MapperUsage(
        new ClassFileImporter().importPath("target/classes/dev/glomers/challenge"));
  }

  /** Returns the names of the classes that the fast binding must leave alone. */
  List<String> takenOverClassNames() {
    return classes.stream()
        .map(JavaClass::reflect)
        .filter(BindingChoice::mapperTakesOver)
        .map(Class::getName)
        .sorted()
        .toList();
  }

  /** Describes each class or component that needs the mapper, in alphabetical order. */
  public Set<String> describe() {
    Set<String> found = new TreeSet<>();
    for (JavaClass type : classes) {
      type.getReferencedClassObjects().stream()
          .filter(literal -> !literal.getValue().equals(type))
          .map(literal -> literal.getValue().reflect())
          .filter(Class::isRecord)
          .flatMap(record -> BindingChoice.usesOfMapper(record).entrySet().stream())
          .forEach(use -> found.add(describe(use)));
      if (type.isRecord() && type.getSimpleName().endsWith("Ok")) {
        BindingChoice.usesOfMapper(type.reflect()).entrySet().stream()
            .filter(use -> !isWrittenWithoutMapper(use.getValue()))
            .forEach(use -> found.add(describe(use)));
      }
      if (type.reflect().getSuperclass() == TypeReference.class) {
        BindingChoice.usesOfMapper(type.getName(), TypeReferences.typeOf(type.reflect()))
            .entrySet()
            .forEach(use -> found.add(describe(use)));
      }
    }
    return found;
  }

  private static String describe(Map.Entry<String, Type> use) {
    Optional<String> reason =
        use.getValue() instanceof Class<?> plain
            ? BindingChoice.reasonToTakeOver(plain)
            : Optional.empty();
    return use.getKey() + " (" + reason.orElse(use.getValue().getTypeName()) + ")";
  }

  /** The fast binding writes more types than it reads, because it goes by a value's class. */
  private static boolean isWrittenWithoutMapper(Type type) {
    if (type instanceof ParameterizedType generic) {
      return isWrittenWithoutMapper(generic.getRawType())
          && Arrays.stream(generic.getActualTypeArguments())
              .allMatch(MapperUsage::isWrittenWithoutMapper);
    }
    if (!(type instanceof Class<?> plain)) {
      return true;
    }
    return !BindingChoice.mapperTakesOver(plain)
        && (plain.isInterface()
            || plain.isRecord()
            || List.of(Object.class, Optional.class, int[].class).contains(plain)
            || Collection.class.isAssignableFrom(plain)
            || Map.class.isAssignableFrom(plain)
            || BindingChoice.usesOfMapper(plain).isEmpty());
  }
}
