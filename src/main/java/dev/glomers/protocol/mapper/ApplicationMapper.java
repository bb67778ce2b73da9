package dev.glomers.protocol.mapper;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import com.fasterxml.jackson.module.paramnames.ParameterNamesModule;
import dev.glomers.support.index.StartMode;
import io.quarkus.arc.Arc;
import io.quarkus.arc.ArcContainer;
import io.quarkus.arc.Unremovable;
import io.quarkus.jackson.JacksonMixin;
import io.quarkus.jackson.ObjectMapperCustomizer;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import jakarta.inject.Qualifier;
import jakarta.inject.Singleton;
import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Finds the application's {@link ObjectMapper}, which is the mapper that Quarkus injects.
 *
 * <p>This class is a bean so that Quarkus sees an injection point for the mapper. Quarkus would
 * otherwise remove the mapper and its customizers as unused.
 */
@Singleton
@Unremovable
public final class ApplicationMapper {
  /** The substitute for Quarkus's mapper, or null until code without a container asks for it. */
  private static @Nullable ObjectMapper standalone;

  private final Instance<ObjectMapper> mapper;

  ApplicationMapper(Instance<ObjectMapper> mapper) {
    this.mapper = mapper;
  }

  /**
   * Returns the application's mapper, without the conventions of Maelstrom's protocol. The first
   * call creates the mapper.
   *
   * <p>Without a running container, as in a plain JUnit test or a quick build, the result has
   * Quarkus's default modules and settings, the application's mix-ins, and those of its customizers
   * that need no injection.
   */
  public static ObjectMapper get() {
    ArcContainer container = Arc.container();
    return container == null || StartMode.current().isQuickBuild()
        ? standalone()
        : container.instance(ApplicationMapper.class).get().mapper.get();
  }

  /** Returns whether the application has a mapper, a customizer or a mix-in of its own. */
  public static boolean isCustomized() {
    return MapperCustomizations.exist();
  }

  /** Discards the substitute, whose caches refer to the classes that it has mapped. */
  static synchronized void discardStandalone() {
    standalone = null;
  }

  private static synchronized ObjectMapper standalone() {
    if (standalone == null) {
      standalone =
          createStandalone(
              MapperCustomizations.indexedMixIns(), MapperCustomizations.indexedCustomizers());
    }
    return standalone;
  }

  /** Creates a mapper as Quarkus does when no {@code quarkus.jackson} property is set. */
  static ObjectMapper createStandalone(List<Class<?>> mixIns, List<Class<?>> customizerClasses) {
    ObjectMapper mapper =
        new ObjectMapper()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
            .registerModules(new JavaTimeModule(), new Jdk8Module(), new ParameterNamesModule());
    for (Class<?> mixIn : mixIns) {
      for (Class<?> target : mixIn.getAnnotation(JacksonMixin.class).value()) {
        mapper.addMixIn(target, mixIn);
      }
    }
    List<ObjectMapperCustomizer> customizers = new ArrayList<>();
    for (Class<?> type : customizerClasses) {
      instantiate(type).ifPresentOrElse(customizers::add, () -> warnAboutSkipping(type));
    }
    // The natural order of customizers is by descending priority.
    Collections.sort(customizers);
    customizers.forEach(customizer -> customizer.customize(mapper));
    return mapper;
  }

  /** Creates a customizer, or returns empty if the customizer needs injection. */
  private static Optional<ObjectMapperCustomizer> instantiate(Class<?> type) {
    if (hasInjectedFields(type)) {
      return Optional.empty();
    }
    try {
      Constructor<?> constructor = type.getDeclaredConstructor();
      constructor.setAccessible(true);
      return Optional.of((ObjectMapperCustomizer) constructor.newInstance());
    } catch (NoSuchMethodException constructorHasParameters) {
      return Optional.empty();
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot create the customizer " + type.getName(), e);
    }
  }

  /** In Quarkus, a qualifier such as {@code @ConfigProperty} implies {@code @Inject}. */
  private static boolean hasInjectedFields(Class<?> type) {
    return Arrays.stream(type.getDeclaredFields())
        .flatMap(field -> Arrays.stream(field.getAnnotations()))
        .anyMatch(
            annotation ->
                annotation instanceof Inject
                    || annotation.annotationType().isAnnotationPresent(Qualifier.class));
  }

  private static void warnAboutSkipping(Class<?> customizer) {
    Logger.getLogger(ApplicationMapper.class)
        .warnf(
            "%s is not applied, because it needs injection and Quarkus is not running;"
                + " use @QuarkusTest",
            customizer.getName());
  }
}
