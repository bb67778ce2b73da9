package dev.glomers.session.beans;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.glomers.config.source.ConfigFile;
import jakarta.enterprise.inject.Produces;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.jar.JarFile;
import org.jboss.jandex.ClassInfo;
import org.jboss.jandex.IndexView;
import org.jboss.jandex.MethodInfo;

/**
 * Finds the things in a project that take effect only in Quarkus's build, and so rule out a {@link
 * QuickBuild}. Each result is a clause that names the first such thing.
 */
final class BuildTimeFeatures {
  /** Matches the keys of Quarkus that need no build, or that cannot affect a simulated node. */
  private static final String RUN_TIME_KEY =
      "quarkus\\.(log\\.|profile|config\\.profile\\.|test\\.|native\\.|analytics\\.|banner\\.).*";

  /** The beginnings of the names of classes whose effect comes from the build or the container. */
  private static final List<String> CLASS_PREFIXES =
      List.of(
          "io/quarkus/jackson/",
          "io/quarkus/arc/profile/",
          "io/quarkus/arc/properties/",
          "io/quarkus/arc/Arc",
          "io/quarkus/runtime/Quarkus",
          "jakarta/enterprise/inject/spi/CDI");

  /** The files with which a jar takes part in the build, or contributes beans. */
  private static final List<String> MARKERS_OF_JARS =
      List.of(
          "META-INF/quarkus-extension.properties",
          "META-INF/jandex.idx",
          "META-INF/beans.xml",
          "META-INF/services/javax.annotation.processing.Processor");

  /** Matches the paths of the jars that Glomers itself depends on, and that have such files. */
  private static final String PLATFORM_JAR = ".*/(io/quarkus|io/smallrye|dev/glomers)/.*";

  private BuildTimeFeatures() {}

  static Optional<String> findInResources(BeanProject project) throws IOException {
    if (Files.isDirectory(project.resources().resolve("META-INF/services"))) {
      return Optional.of("the project has META-INF/services");
    }
    List<Path> files = new ArrayList<>(BeanProject.listFiles(project.resources()));
    files.addAll(BeanProject.listFiles(project.root().resolve("config")));
    files.removeIf(
        file -> !file.toString().matches(".*/(application|microprofile)[^/]*properties"));
    for (Path file : files) {
      for (String key : ConfigFile.read(file).toSource(0).getPropertyNames()) {
        String name = key.replaceFirst("^%[^.]*\\.", "");
        if (name.startsWith("quarkus.") && !name.matches(RUN_TIME_KEY)) {
          return Optional.of("the project sets " + name);
        }
      }
    }
    return Optional.empty();
  }

  static Optional<String> findInJars(List<Path> jars) throws IOException {
    for (Path file : jars) {
      if (Files.isRegularFile(file) && !file.toString().matches(PLATFORM_JAR)) {
        try (JarFile jar = new JarFile(file.toFile())) {
          if (MARKERS_OF_JARS.stream().anyMatch(marker -> jar.getEntry(marker) != null)) {
            return Optional.of(file.getFileName() + " takes part in the build");
          }
        }
      }
    }
    return Optional.empty();
  }

  /** The name of each class that a class file uses is in the file as plain text. */
  static Optional<String> findInClassFiles(Map<String, byte[]> classFiles) {
    for (Map.Entry<String, byte[]> classFile : classFiles.entrySet()) {
      String text = new String(classFile.getValue(), ISO_8859_1);
      for (String prefix : CLASS_PREFIXES) {
        if (text.contains(prefix)) {
          String user = classFile.getKey().replaceAll(".*/|\\.class", "");
          return Optional.of(user + " uses " + prefix.replaceFirst("/$", "").replace('/', '.'));
        }
      }
    }
    return Optional.empty();
  }

  /** Finds a bean that replaces the mapper of the messages. */
  static Optional<String> findOwnMapper(IndexView classes) {
    String mapper = ObjectMapper.class.getName();
    for (ClassInfo type : classes.getKnownClasses()) {
      // In Quarkus, any scope makes a method a producer.
      boolean hasProducerMethod =
          type.methods().stream().anyMatch(method -> isAnnotatedAndReturns(method, mapper));
      boolean hasProducerField =
          type.fields().stream()
              .filter(field -> field.hasAnnotation(Produces.class))
              .anyMatch(field -> field.type().name().toString().equals(mapper));
      if (hasProducerMethod || hasProducerField) {
        return Optional.of(type.simpleName() + " produces the ObjectMapper");
      }
    }
    return Optional.empty();
  }

  private static boolean isAnnotatedAndReturns(MethodInfo method, String className) {
    return method.returnType().name().toString().equals(className)
        && !method.declaredAnnotations().isEmpty();
  }
}
