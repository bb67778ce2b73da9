import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.KvClient;
import dev.glomers.runtime.Stages;
import dev.glomers.runtime.Store;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.TestCluster;
import dev.glomers.simulation.TestReply;
import dev.glomers.simulation.Wiring;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** A user's program that compiles and runs with release a39d820. It must never be edited. */
public class UserProgram implements Runnable {
  record Generate() {}

  record GenerateOk(String id) {}

  /** The nodes record their IDs here, so that the program can inspect them. */
  static final List<String> ISSUED = new ArrayList<>();

  @ApplicationScoped
  static class Tickets {
    @Inject
    @Store("lin-kv")
    KvClient kv;

    @ConfigProperty(name = "tickets.key")
    String key;

    boolean ready;

    @PostConstruct
    void prepare() {
      ready = true;
    }

    CompletionStage<Long> next() {
      return kv.update(key, Long.class, last -> last.orElse(0L) + 1);
    }

    void record(@Observes GenerateOk reply) {
      ISSUED.add(reply.id());
    }
  }

  @Singleton
  static class TicketIds implements Challenge {
    @Inject Tickets tickets;
    @Inject Event<GenerateOk> issued;

    @Override
    public void start(Cluster cluster, Handlers on) {
      on.request(
          Generate.class,
          request -> Stages.all(List.of(tickets.next())).thenApply(all -> issue(all.get(0))));
    }

    GenerateOk issue(long ticket) {
      GenerateOk reply = new GenerateOk("t" + ticket);
      issued.fire(reply);
      return reply;
    }
  }

  static class SameId implements Challenge {
    @Override
    public void start(Cluster cluster, Handlers on) {
      on.request(
          Generate.class,
          request -> {
            ISSUED.add("same");
            return new GenerateOk("same");
          });
    }
  }

  @Override
  public void run() {
    Part part = Parts.find().get("2-unique-ids").with(Map.of("tickets.key", "last"));
    Wiring<TicketIds> wiring = Wiring.of(part, TicketIds.class, Tickets.class);

    TestCluster<TicketIds> cluster = new TestCluster<>(2, wiring);
    TestReply reply = cluster.request(1, new Generate());
    cluster.run(Duration.ofSeconds(1));
    require(reply.body(GenerateOk.class).id().equals("t1"), "the node replies");
    require(cluster.node(1).bean(Tickets.class).ready, "the node has the program's own class");
    require(ISSUED.equals(List.of("t1")), "the program sees the static field: " + ISSUED);

    OfficialTest test = OfficialTest.of("unique-ids").nodeCount(2).timeLimit(1).rate(20).build();
    Run run = Simulation.of(test, wiring).run(1);
    require(run.valid() && run.operations() > 0, "the run is valid: " + run.anomalies());

    Run wrong = Simulation.of(test, node -> new SameId()).run(1);
    require(wrong.anomalies().get(0).kind().equals("duplicate"), "the duplicate is found");
  }

  private static void require(boolean holds, String expectation) {
    if (!holds) {
      throw new AssertionError(expectation);
    }
  }
}
