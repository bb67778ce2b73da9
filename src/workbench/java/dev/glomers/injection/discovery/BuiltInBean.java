package dev.glomers.injection.discovery;

import dev.glomers.runtime.KvClient;
import dev.glomers.runtime.Scheduler;
import dev.glomers.runtime.Storage;
import dev.glomers.runtime.Store;
import dev.glomers.runtime.host.Messenger;
import io.quarkus.arc.log.LoggerName;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.SmallRyeConfig;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Singleton;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;

/** A bean whose instances the simulator supplies, because the user's code does not define it. */
public final class BuiltInBean extends Bean {
  /** Tells a container how to create an instance. */
  public enum Kind {
    // In a real node, the package dev.glomers.node defines these beans.
    MESSAGE_BUS,
    SCHEDULER,
    STORAGE,
    SEQ_KV,
    LIN_KV,
    LWW_KV,

    // In a real node, Quarkus defines these beans.
    CONFIG,
    CONFIG_MAPPING,
    CONFIG_PROPERTY,
    LOGGER,
    OBJECT_MAPPER
  }

  private final Kind kind;

  private BuiltInBean(
      Kind kind, Type type, Class<? extends Annotation> scope, Set<Qualifier> qualifiers) {
    super(List.of(), type, qualifiers, scope);
    this.kind = kind;
  }

  /** Returns the beans that take the place of those in {@code dev.glomers.node}. */
  static List<Bean> ofNode() {
    return List.of(
        new BuiltInBean(Kind.MESSAGE_BUS, Messenger.class, Singleton.class, Set.of()),
        new BuiltInBean(Kind.SCHEDULER, Scheduler.class, Singleton.class, Set.of()),
        new BuiltInBean(Kind.STORAGE, Storage.class, Singleton.class, Set.of()),
        store(Kind.SEQ_KV, "seq-kv"),
        store(Kind.LIN_KV, "lin-kv"),
        store(Kind.LWW_KV, "lww-kv"));
  }

  private static Bean store(Kind kind, String name) {
    Set<Qualifier> qualifiers = Set.of(new Qualifier(Store.class, List.of(name)));
    return new BuiltInBean(kind, KvClient.class, Dependent.class, qualifiers);
  }

  /**
   * Returns the bean that Quarkus would supply for an injection point, if there is one. These beans
   * are not in the catalog, because their types depend on the injection point.
   */
  public static Optional<Bean> ofQuarkus(InjectionPoint point) {
    return quarkusKind(point)
        .map(kind -> new BuiltInBean(kind, point.type(), Dependent.class, point.qualifiers()));
  }

  private static Optional<Kind> quarkusKind(InjectionPoint point) {
    Class<?> type = point.rawType();
    if (point.has(ConfigProperty.class)) {
      return Optional.of(Kind.CONFIG_PROPERTY);
    } else if (type == Logger.class && point.has(LoggerName.class)) {
      return Optional.of(Kind.LOGGER);
    } else if (!Set.of(Qualifier.DEFAULT, Qualifier.ANY).containsAll(point.qualifiers())) {
      return Optional.empty();
    } else if (type.isAnnotationPresent(ConfigMapping.class)) {
      return Optional.of(Kind.CONFIG_MAPPING);
    } else if (type == Config.class || type == SmallRyeConfig.class) {
      return Optional.of(Kind.CONFIG);
    } else if (type == Logger.class) {
      return Optional.of(Kind.LOGGER);
    } else if (type.getName().equals("com.fasterxml.jackson.databind.ObjectMapper")) {
      // Comparing the name avoids loading Jackson's data binding for a challenge that needs none.
      return Optional.of(Kind.OBJECT_MAPPER);
    }
    return Optional.empty();
  }

  public Kind kind() {
    return kind;
  }

  @Override
  public String toString() {
    return "the built-in " + Types.raw(types().get(0)).getSimpleName();
  }
}
