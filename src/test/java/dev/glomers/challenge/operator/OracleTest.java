package dev.glomers.challenge.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.challenge.guarantee.GossipTuning;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Durability;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.Scheduler;
import dev.glomers.runtime.watchdog.NonBlockingFuture;
import dev.glomers.simulation.Collaborators;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Plants a bug for each property in a broadcast node that is supposed to have a journal. */
class OracleTest {
  private enum Bug {
    /** The node has no planted bug, but it neither replicates nor persists. */
    NONE,
    NEVER_REPLIES,
    DROPS_VALUES,
    LEAKS
  }

  @Test
  void acceptsANodeThatKeepsItsValues() {
    assertThat(kindOfBreach(Bug.NONE, 1, Action.WRITE)).isEmpty();
  }

  @Test
  void findsANodeThatNeverReplies() {
    assertThat(kindOfBreach(Bug.NEVER_REPLIES, 1, Action.WRITE)).startsWith("PROGRESS");
  }

  @Test
  void findsNodesThatDoNotReplicate() {
    assertThat(kindOfBreach(Bug.NONE, 2, Action.WRITE)).startsWith("AGREEMENT");
  }

  @Test
  void findsANodeThatDropsAnAcknowledgedValue() {
    assertThat(kindOfBreach(Bug.DROPS_VALUES, 1, Action.WRITE)).startsWith("SAFETY");
  }

  @ParameterizedTest
  @EnumSource(names = {"TEMPORARY", "DISK"})
  void findsANodeThatIgnoresItsJournal(Durability durability) {
    assertThat(kindOfBreach(durability, Bug.NONE, 1, Action.WRITE, Action.RESTART))
        .startsWith("MONOTONICITY");
  }

  @Test
  void excusesALossThatTheOperatorHasCaused() {
    assertThat(kindOfBreach(Bug.NONE, 1, Action.WRITE, Action.RESTART_WITHOUT_JOURNAL)).isEmpty();
  }

  @Test
  void findsANodeThatGrowsWhileItWaits() {
    assertThat(kindOfBreach(Bug.LEAKS, 1, Action.WRITE)).startsWith("BOUNDED_WAITING");
  }

  private static String kindOfBreach(Bug bug, int nodeCount, Action... actions) {
    return kindOfBreach(Durability.DISK, bug, nodeCount, actions);
  }

  private static String kindOfBreach(
      Durability durability, Bug bug, int nodeCount, Action... actions) {
    List<Step> steps =
        Stream.of(actions).map(action -> new Step(action, 0, Step.MIN_SETTLING_PAUSE)).toList();
    Duration delay = Duration.ofMillis(10);
    Script script = new Script(1, new Planted(bug), durability, nodeCount, delay, delay, steps);
    return Operator.run(script).map(Breach::kind).orElse("");
  }

  private record Planted(Bug bug) implements Solution {
    @Override
    public String workload() {
      return "broadcast";
    }

    @Override
    public Challenge create(Collaborators node, Durability durability) {
      return new LocalSet(bug, node.scheduler());
    }

    @Override
    public DataType newDataType(OperatedCluster cluster) {
      return new SetType();
    }

    /** Any tuning will do, because all tunings promise the same for these scripts. */
    @Override
    public Promises newPromises(OperatedCluster cluster) {
      SplittableRandom random = new SplittableRandom(1);
      return new GossipPromises(GossipTuning.draw(random), cluster);
    }
  }

  private static final class LocalSet implements Challenge {
    private final Bug bug;
    private final Scheduler scheduler;
    private final List<Integer> values = new ArrayList<>();

    record Broadcast(int message) {}

    record BroadcastOk() {}

    record Read() {}

    record ReadOk(List<Integer> messages) {}

    LocalSet(Bug bug, Scheduler scheduler) {
      this.bug = bug;
      this.scheduler = scheduler;
    }

    @Override
    public void start(Cluster cluster, Handlers on) {
      on.request(
          Broadcast.class,
          request -> {
            if (bug != Bug.DROPS_VALUES) {
              values.add(request.message());
            }
            return bug == Bug.NEVER_REPLIES ? new NonBlockingFuture<>() : new BroadcastOk();
          });
      on.request(Read.class, unused -> new ReadOk(values));
      if (bug == Bug.LEAKS) {
        Duration second = Duration.ofSeconds(1);
        scheduler.every(second, () -> scheduler.after(Duration.ofDays(1), () -> {}));
      }
    }
  }
}
