package dev.glomers.simulation.injection;

import dev.glomers.protocol.mapper.ApplicationMapper;
import dev.glomers.runtime.KvClient;
import dev.glomers.runtime.LinKv;
import dev.glomers.runtime.LwwKv;
import dev.glomers.runtime.MessageBus;
import dev.glomers.runtime.Messenger;
import dev.glomers.runtime.Scheduler;
import dev.glomers.runtime.SeqKv;
import dev.glomers.runtime.Storage;
import dev.glomers.runtime.Store;
import dev.glomers.runtime.TsoClient;
import io.quarkus.arc.log.LoggerName;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.SmallRyeConfig;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Provider;
import jakarta.inject.Singleton;
import java.lang.annotation.Annotation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jboss.logging.Logger;

/** Defines the {@link BuiltIn} beans, and creates them for one incarnation. */
@SuppressWarnings("deprecation") // Users' challenges may inject the deprecated types.
record BuiltInBeans(
    MessageBus bus, Scheduler scheduler, Provider<Storage> storage, Settings settings) {

  /** Returns the beans that take the place of those in {@code dev.glomers.node}. */
  static List<Bean> ofNode() {
    return List.of(
        Bean.builtIn(BuiltIn.MESSAGE_BUS, Messenger.class, Singleton.class, Set.of()),
        Bean.builtIn(BuiltIn.SCHEDULER, Scheduler.class, Singleton.class, Set.of()),
        Bean.builtIn(BuiltIn.STORAGE, Storage.class, Singleton.class, Set.of()),
        store(BuiltIn.SEQ_KV, "seq-kv", SeqKv.class),
        store(BuiltIn.LIN_KV, "lin-kv", LinKv.class),
        store(BuiltIn.LWW_KV, "lww-kv", LwwKv.class),
        Bean.builtIn(BuiltIn.TSO, TsoClient.class, Dependent.class, Set.of()));
  }

  private static Bean store(BuiltIn source, String name, Class<? extends Annotation> oldQualifier) {
    Set<Qualifier> qualifiers =
        Set.of(new Qualifier(Store.class, List.of(name)), new Qualifier(oldQualifier, List.of()));
    return Bean.builtIn(source, KvClient.class, Dependent.class, qualifiers);
  }

  /** Returns the bean that Quarkus itself would supply for an injection point, if there is one. */
  static Optional<Bean> ofQuarkus(Site site) {
    return kindOf(site)
        .map(kind -> Bean.builtIn(kind, site.type(), Dependent.class, site.requiredQualifiers()));
  }

  private static Optional<BuiltIn> kindOf(Site site) {
    Class<?> type = Types.raw(site.type());
    Set<Qualifier> qualifiers = site.requiredQualifiers();
    if (site.isAnnotationPresent(ConfigProperty.class)) {
      return Optional.of(BuiltIn.CONFIG_PROPERTY);
    } else if (type == Logger.class && site.isAnnotationPresent(LoggerName.class)) {
      return Optional.of(BuiltIn.LOGGER);
    } else if (!Set.of(Qualifier.DEFAULT, Qualifier.ANY).containsAll(qualifiers)) {
      return Optional.empty();
    } else if (type.isAnnotationPresent(ConfigMapping.class)) {
      return Optional.of(BuiltIn.CONFIG_MAPPING);
    } else if (type == Config.class || type == SmallRyeConfig.class) {
      return Optional.of(BuiltIn.CONFIG);
    } else if (type == Logger.class) {
      return Optional.of(BuiltIn.LOGGER);
    } else if (type.getName().equals("com.fasterxml.jackson.databind.ObjectMapper")) {
      // Comparing the name avoids loading Jackson's data binding for a challenge that needs none.
      return Optional.of(BuiltIn.OBJECT_MAPPER);
    }
    return Optional.empty();
  }

  Object create(BuiltIn kind, Site site) {
    return switch (kind) {
      case MESSAGE_BUS -> bus;
      case SCHEDULER -> scheduler;
      case STORAGE -> storage.get();
      case SEQ_KV -> new KvClient("seq-kv", bus, scheduler);
      case LIN_KV -> new KvClient("lin-kv", bus, scheduler);
      case LWW_KV -> new KvClient("lww-kv", bus, scheduler);
      case TSO -> new TsoClient(bus, Duration.ofSeconds(1));
      case CONFIG -> settings.configuration();
      case CONFIG_MAPPING -> settings.mapping(Types.raw(site.type()));
      case CONFIG_PROPERTY -> settings.property(site);
      case LOGGER ->
          Logger.getLogger(
              Annotations.find(site.annotations(), LoggerName.class)
                  .map(LoggerName::value)
                  .orElse(site.member().getDeclaringClass().getName()));
      case OBJECT_MAPPER -> ApplicationMapper.get();
    };
  }
}
