package com.acme;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import io.quarkus.arc.Arc;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jboss.logging.Logger;

/** Challenges with static fields. */
public final class StaticFields {
  private StaticFields() {}

  /** Wrong: each process counts from 1. */
  @Named("static")
  public static class Counter extends IdChallenge {
    private static long counter;

    @Override
    Object generate() {
      return new GenerateOk("" + ++counter);
    }
  }

  /** Wrong in the same way, through a helper class. */
  @Named("static")
  public static class AtomicInHelper extends IdChallenge {
    @Override
    Object generate() {
      return new GenerateOk("" + Helper.next());
    }
  }

  private static final class Helper {
    private static final AtomicLong COUNTER = new AtomicLong();

    static long next() {
      return COUNTER.incrementAndGet();
    }
  }

  /** Wrong in the same way, through a collection inside a constant. */
  @Named("static")
  public static class NestedCollection extends IdChallenge {
    private static final Map<String, List<String>> ISSUED = Map.of("ids", new ArrayList<>());

    @Override
    Object generate() {
      ISSUED.get("ids").add(self);
      return new GenerateOk("" + ISSUED.get("ids").size());
    }
  }

  /** Wrong in the same way, through a singleton object. */
  @Named("static")
  public static class SingletonObject extends IdChallenge {
    private static final Sequence SEQUENCE = new Sequence();

    @Override
    Object generate() {
      return new GenerateOk("" + ++SEQUENCE.last);
    }
  }

  private static final class Sequence {
    long last;
  }

  /** Correct in a process of its own, as long as it is not restarted. */
  @Named("static")
  public static class NodeName extends IdChallenge {
    private static String name = "";
    private long counter;

    @Inject Format format;

    @Override
    public void start(Cluster cluster, Handlers on) {
      name = cluster.self();
      super.start(cluster, on);
    }

    @Override
    Object generate() {
      return new GenerateOk(name + format.separator() + ++counter);
    }
  }

  /** Looks up beans by their original classes, so the simulator cannot copy this class. */
  @Named("static")
  public static class NodeNameWithContainer extends NodeName {
    Object container() {
      return Arc.container();
    }
  }

  @ConfigMapping(prefix = "example.ids")
  interface Format {
    @WithDefault("/")
    String separator();
  }

  /** Correct, with static fields that hold no state. */
  @Named("static")
  public static class Constants extends IdChallenge {
    private static final Logger LOG = Logger.getLogger("constants");
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final List<Duration> DELAYS = List.of(Duration.ZERO);
    private static final GenerateOk EXAMPLE = new GenerateOk("n0-1");
    static int neverAssigned = 3;

    enum Mode {
      PLAIN
    }

    @Override
    Object generate() {
      LOG.debugf("%s %s %s %d", MAPPER, DELAYS, EXAMPLE, neverAssigned);
      return switch (Mode.values()[0]) {
        case PLAIN -> uniqueId();
      };
    }
  }
}
