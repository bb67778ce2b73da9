package dev.glomers.protocol.mapper;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.glomers.support.index.ClassIndex;
import dev.glomers.support.index.StartMode;
import io.quarkus.arc.Arc;
import io.quarkus.arc.ArcContainer;
import io.quarkus.jackson.JacksonMixin;
import io.quarkus.jackson.ObjectMapperCustomizer;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.inject.Singleton;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;

/**
 * Finds out whether the application customizes its {@code ObjectMapper}, without creating the
 * mapper. Nobody can tell which types a customizer affects, so an application with any
 * customization has all of its own types mapped by Jackson.
 */
public final class MapperCustomizations {
  private static final String LIBRARY_PACKAGE = "dev.glomers.";
  private static final String CHALLENGE_PACKAGE = "dev.glomers.challenge.";

  private MapperCustomizations() {}

  /** Returns whether the class is the application's own and the mapper is customized. */
  public static boolean mayAffect(Class<?> type) {
    if (isInfrastructure(type) || !exist()) {
      return false;
    }
    // In a clone of Glomers, the user's challenges share a package with the built-in ones.
    return !type.getName().startsWith(CHALLENGE_PACKAGE) || !StartMode.current().hasProject();
  }

  /**
   * Returns whether a class belongs to the JDK, or to Glomers apart from its challenges. The JSON
   * of {@code init}, of the simulator's clients and of traces must not depend on the application.
   */
  public static boolean isInfrastructure(Class<?> type) {
    String name = type.getName();
    return type.isPrimitive()
        || name.startsWith("java.")
        || (name.startsWith(LIBRARY_PACKAGE) && !name.startsWith(CHALLENGE_PACKAGE));
  }

  static boolean exist() {
    ArcContainer container = Arc.container();
    if (container == null) {
      return !indexedMixIns().isEmpty() || !indexedCustomizers().isEmpty();
    }
    BeanManager beans = container.beanManager();
    return includesApplicationBean(beans.getBeans(ObjectMapperCustomizer.class))
        || includesApplicationBean(beans.getBeans(ObjectMapper.class))
        || hasPropertyThatAffectsRecords(ConfigProvider.getConfig());
  }

  /** The bean that Quarkus generates for mix-ins is in neither package, and so counts. */
  private static boolean includesApplicationBean(Set<Bean<?>> beans) {
    for (Bean<?> bean : beans) {
      String packageName = bean.getBeanClass().getPackageName();
      if (!packageName.equals("io.quarkus.jackson.runtime")
          && !packageName.equals("io.quarkus.jackson.customizer")) {
        return true;
      }
    }
    return false;
  }

  /** The other properties concern types, such as dates and enums, that always use the mapper. */
  private static boolean hasPropertyThatAffectsRecords(Config config) {
    return config.getConfigValue("quarkus.jackson.property-naming-strategy").getValue() != null
        || config.getConfigValue("quarkus.jackson.serialization-inclusion").getValue() != null;
  }

  /** Returns the application's mix-in classes, for use without a container. */
  static List<Class<?>> indexedMixIns() {
    return ClassIndex.annotatedBy(JacksonMixin.class);
  }

  /** Returns the classes of the application's customizer beans, for use without a container. */
  static List<Class<?>> indexedCustomizers() {
    List<Class<?>> beans = new ArrayList<>(ClassIndex.annotatedBy(Singleton.class));
    beans.addAll(ClassIndex.annotatedBy(ApplicationScoped.class));
    beans.addAll(ClassIndex.annotatedBy(Dependent.class));
    return beans.stream().filter(ObjectMapperCustomizer.class::isAssignableFrom).toList();
  }
}
