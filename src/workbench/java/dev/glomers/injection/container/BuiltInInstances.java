package dev.glomers.injection.container;

import dev.glomers.injection.discovery.BuiltInBean;
import dev.glomers.injection.discovery.InjectionPoint;
import dev.glomers.injection.resolution.InjectedConfig;
import dev.glomers.protocol.mapper.ApplicationMapper;
import dev.glomers.runtime.KvClient;
import dev.glomers.runtime.MessageBus;
import dev.glomers.runtime.Scheduler;
import dev.glomers.runtime.Storage;
import io.quarkus.arc.log.LoggerName;
import jakarta.inject.Provider;
import org.jboss.logging.Logger;

/** Creates the instances of the {@linkplain BuiltInBean built-in beans} for one incarnation. */
record BuiltInInstances(
    MessageBus bus, Scheduler scheduler, Provider<Storage> storage, InjectedConfig config) {

  Object create(BuiltInBean.Kind kind, InjectionPoint point) {
    return switch (kind) {
      case MESSAGE_BUS -> bus;
      case SCHEDULER -> scheduler;
      case STORAGE -> storage.get();
      case SEQ_KV -> new KvClient("seq-kv", bus, scheduler);
      case LIN_KV -> new KvClient("lin-kv", bus, scheduler);
      case LWW_KV -> new KvClient("lww-kv", bus, scheduler);
      case CONFIG -> config.all();
      case CONFIG_MAPPING -> config.mapping(point);
      case CONFIG_PROPERTY -> config.property(point);
      case LOGGER -> Logger.getLogger(loggerName(point));
      case OBJECT_MAPPER -> ApplicationMapper.get();
    };
  }

  private static String loggerName(InjectionPoint point) {
    return point
        .find(LoggerName.class)
        .map(LoggerName::value)
        .orElse(point.member().getDeclaringClass().getName());
  }
}
