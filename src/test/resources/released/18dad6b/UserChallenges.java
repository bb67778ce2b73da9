import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import io.quarkus.arc.Lock;
import io.quarkus.arc.profile.IfBuildProfile;
import io.quarkus.arc.properties.UnlessBuildProperty;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** A user's unique-ids challenges that are valid with release 18dad6b. Never edit this file. */
public class UserChallenges {
  record Generate() {}

  record GenerateOk(String id) {}

  abstract static class Ids implements Challenge {
    String self;
    long counter;

    @Override
    public void start(Cluster cluster, Handlers on) {
      self = cluster.self();
      on.request(Generate.class, request -> generate());
    }

    Object generate() {
      return next();
    }

    GenerateOk next() {
      return new GenerateOk(self + "-" + ++counter);
    }
  }

  @Singleton
  @Named("with-timeout")
  static class WithTimeout extends Ids {
    @Override
    Object generate() {
      return CompletableFuture.completedFuture(next()).orTimeout(30, TimeUnit.SECONDS);
    }
  }

  @Singleton
  @Named("direct-executor")
  static class DirectExecutor extends Ids {
    @Override
    Object generate() {
      return CompletableFuture.supplyAsync(this::next, Runnable::run);
    }
  }

  @Singleton
  @Named("in-production")
  @IfBuildProfile("prod")
  static class InProduction extends Ids {
    InProduction(Switchable helper) {}
  }

  @Singleton
  @UnlessBuildProperty(name = "ids.helper", stringValue = "off", enableIfMissing = true)
  static class Switchable {}

  @Singleton
  @Named("static-counter")
  static class StaticCounter extends Ids {
    static final AtomicLong COUNTER = new AtomicLong();

    @Override
    Object generate() {
      return new GenerateOk(self + "-" + COUNTER.incrementAndGet());
    }
  }

  @ApplicationScoped
  @Named("locked")
  static class Locked extends Ids {
    @Lock
    @Override
    Object generate() {
      return next();
    }
  }

  /** Has nothing to do with the challenges. */
  @Singleton
  static class Warmup {
    void started(@Observes StartupEvent event, ExecutorService executor) {}
  }
}
