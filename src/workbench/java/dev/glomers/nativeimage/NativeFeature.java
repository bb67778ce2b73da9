package dev.glomers.nativeimage;

import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.ser.std.StdJdkSerializers;
import dev.glomers.injection.container.ClientProxies;
import dev.glomers.part.PartConfig;
import dev.glomers.simulation.network.Trace;
import dev.glomers.support.index.ClassIndex;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.graalvm.nativeimage.hosted.Feature;
import org.graalvm.nativeimage.hosted.RuntimeClassInitialization;
import org.graalvm.nativeimage.hosted.RuntimeProxyCreation;
import org.graalvm.nativeimage.hosted.RuntimeReflection;
import org.graalvm.nativeimage.hosted.RuntimeResourceAccess;
import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.AnnotationTarget;
import org.jboss.jandex.Type;

/**
 * Configures GraalVM's build of the native executable with the facts that its static analysis
 * cannot discover. Because all classes are registered here, a challenge needs no GraalVM
 * annotations.
 */
public final class NativeFeature implements Feature {
  /**
   * Ends the name of the class that SmallRye Config generates for a {@code @ConfigMapping}. The
   * name is no public API, so the build stops if a version of the library names the class
   * otherwise.
   */
  private static final String CONFIG_MAPPING_SUFFIX = "$$CMImpl";

  /** The collections that Jackson may instantiate by reflection for a component of a message. */
  private static final List<Class<?>> COLLECTIONS =
      List.of(
          ArrayDeque.class,
          ArrayList.class,
          ConcurrentHashMap.class,
          ConcurrentLinkedDeque.class,
          ConcurrentLinkedQueue.class,
          ConcurrentSkipListMap.class,
          ConcurrentSkipListSet.class,
          CopyOnWriteArrayList.class,
          CopyOnWriteArraySet.class,
          HashMap.class,
          HashSet.class,
          LinkedHashMap.class,
          LinkedHashSet.class,
          LinkedList.class,
          PriorityQueue.class,
          TreeMap.class,
          TreeSet.class);

  @Override
  public void afterRegistration(AfterRegistrationAccess access) {
    // JLine loads native libraries for the terminal, which must not happen at build time.
    RuntimeClassInitialization.initializeAtRunTime("org.jline");
  }

  /**
   * Registers every class of the project for reflection, because messages, challenges and
   * configuration objects are inspected and instantiated reflectively. Also registers a proxy class
   * for {@code Trace}, because {@code Trace.all} returns a dynamic proxy, and a native executable
   * cannot generate classes at run time.
   */
  @Override
  public void beforeAnalysis(BeforeAnalysisAccess access) {
    if (access.findClassByName(PartConfig.class.getName() + CONFIG_MAPPING_SUFFIX) == null) {
      throw new IllegalStateException(
          "unknown version of SmallRye Config: no class ends in " + CONFIG_MAPPING_SUFFIX);
    }
    for (String name : ClassIndex.classNames()) {
      Class<?> type = access.findClassByName(name);
      // This class, with the nested classes that javac generates, exists only during the build.
      if (type != null && type.getNestHost() != NativeFeature.class) {
        registerForReflection(type);
        // Jackson creates arrays by reflection.
        RuntimeReflection.register(type.arrayType());
        if (!name.startsWith("dev.glomers.") || name.startsWith("dev.glomers.challenge.")) {
          // The simulator reads these class files, to find code that it cannot simulate.
          RuntimeResourceAccess.addResource(type.getModule(), name.replace('.', '/') + ".class");
        }
      }
      Class<?> mapping = access.findClassByName(name + CONFIG_MAPPING_SUFFIX);
      if (mapping != null) {
        registerForReflection(mapping);
      }
    }
    RuntimeProxyCreation.register(Trace.class);
    ClientProxies.defineAllClasses().forEach(NativeFeature::registerForReflection);
    // SmallRye Config converts a property by reflection, with a method such as LocalDate.parse.
    for (String name : injectedPropertyTypes()) {
      Class<?> type = access.findClassByName(name);
      if (type != null) {
        RuntimeReflection.register(type);
        RuntimeReflection.register(type.getConstructors());
        RuntimeReflection.register(type.getMethods());
      }
    }
    registerJacksonDependencies();
  }

  /** Returns the classes as which properties are injected, including their type arguments. */
  private static Set<String> injectedPropertyTypes() {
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

  /** Registers the classes outside of the project that Jackson instantiates by reflection. */
  private static void registerJacksonDependencies() {
    List<Class<?>> types = new ArrayList<>(COLLECTIONS);
    // Quarkus looks up quarkus.jackson.property-naming-strategy among these classes.
    types.addAll(List.of(PropertyNamingStrategies.class.getClasses()));
    types.addAll(List.of(StdJdkSerializers.class.getClasses()));
    for (Class<?> type : types) {
      RuntimeReflection.register(type);
      RuntimeReflection.register(type.getConstructors());
    }
  }

  private static void registerForReflection(Class<?> type) {
    RuntimeReflection.register(type);
    RuntimeReflection.register(type.getDeclaredConstructors());
    RuntimeReflection.register(type.getDeclaredMethods());
    RuntimeReflection.register(type.getDeclaredFields());
    RuntimeReflection.registerAllDeclaredClasses(type);
    RuntimeReflection.registerAllRecordComponents(type);
    RuntimeReflection.registerAllPermittedSubclasses(type);
  }
}
