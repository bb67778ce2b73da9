package dev.glomers.node;

import dev.glomers.runtime.KvClient;
import dev.glomers.runtime.MessageBus;
import dev.glomers.runtime.Scheduler;
import dev.glomers.runtime.Storage;
import dev.glomers.runtime.Store;
import dev.glomers.runtime.host.Messenger;
import dev.glomers.support.error.InvalidSettingException;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.time.Duration;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.config.ConfigValue;

/**
 * Produces the collaborators that Quarkus injects into a challenge when the challenge runs as a
 * real process. The simulator supplies its own implementations instead.
 */
@Singleton
final class NodeBeans {
  @Produces
  @Singleton
  LineWriter writer(RealScheduler scheduler) {
    return new LineWriter(StdioNode.output(), scheduler::now, line -> System.err.println(line));
  }

  /** Produces the messenger, which a challenge injects as its {@link MessageBus}. */
  @Produces
  @Singleton
  Messenger messenger(RealScheduler scheduler, LineWriter writer) {
    return new Messenger(scheduler, writer);
  }

  @Produces
  @Store("seq-kv")
  KvClient seqKv(MessageBus bus, Scheduler scheduler) {
    return new KvClient("seq-kv", bus, scheduler);
  }

  @Produces
  @Store("lin-kv")
  KvClient linKv(MessageBus bus, Scheduler scheduler) {
    return new KvClient("lin-kv", bus, scheduler);
  }

  @Produces
  @Store("lww-kv")
  KvClient lwwKv(MessageBus bus, Scheduler scheduler) {
    return new KvClient("lww-kv", bus, scheduler);
  }

  @Produces
  @Singleton
  DataDirectory dataDirectory(NodeConfig config) {
    // Quarkus would treat the property as unset, and the journals would be temporary.
    ConfigValue directory = ConfigProvider.getConfig().getConfigValue("glomers.data-dir");
    if (directory.getValue() == null && directory.getRawValue() != null) {
      throw new InvalidSettingException(
          "glomers.data-dir", "the value refers to a variable that is not set");
    }
    return new DataDirectory(
        config.dataDir(), config.challenge(), TemporaryDirectories::ofSystem, System.err::println);
  }

  @Produces
  @Singleton
  Storage storage(DataDirectory directory, RealScheduler scheduler) {
    return new FileStorage(directory, new Disk(), task -> scheduler.after(Duration.ZERO, task));
  }
}
