package dev.glomers.challenge;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.glomers.Suite;
import dev.glomers.consensus.Agreement;
import dev.glomers.consensus.StateMachine;
import dev.glomers.gossip.Items;
import dev.glomers.gossip.Replication;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.MessageType;
import dev.glomers.runtime.Challenge;
import dev.glomers.simulation.Collaborators;
import dev.glomers.simulation.TestCluster;
import dev.glomers.simulation.TestReply;
import dev.glomers.simulation.world.Violation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.ToIntFunction;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Changes the records of a set of numbers whose nodes have stored data. A Raft node must then keep
 * every acknowledged write. A gossip node may stop instead, but has every write after a repair.
 */
class EvolvingBeanTest {
  private static final int NODES = 3;
  private static final int SEEDS = Suite.choose(1, 10);
  private static final int SEED_WITH_COMPACTION = 2;

  record Add(int number, String note) {}

  record AddNegated(int negated) {}

  @JsonTypeName("add")
  record WithOptionalOwner(int number, String note, Optional<String> owner) {}

  @JsonTypeName("add")
  record WithOwner(int number, String note, String owner) {}

  @JsonTypeName("add")
  record WithoutNote(int number) {}

  @JsonTypeName("add")
  record WithValue(int value, String note) {}

  @JsonTypeName("add")
  record WithOptionalValue(Optional<Integer> value, String note) {}

  @JsonTypeName("add")
  record WithValueUnderOldName(@JsonProperty("number") int value, String note) {}

  @JsonTypeName("add")
  record WithLong(long number, String note) {}

  @JsonTypeName("add")
  record WithList(List<Integer> number, String note) {}

  /** Reads the JSON of every other version of {@link Add}. */
  @JsonTypeName("add")
  record Repaired(
      Optional<Json> number, Optional<Json> value, Optional<String> note, Optional<String> owner) {
    static Repaired of(int number) {
      return new Repaired(
          Optional.of(Json.of(number)), Optional.empty(), Optional.empty(), Optional.empty());
    }

    int decodeNumber() {
      Json json = number.or(() -> value).orElseThrow();
      return json.toString().startsWith("[") ? json.as(int[].class)[0] : json.as(Integer.class);
    }
  }

  /** A type of command or item, which adds one number to the set. */
  record Write<C extends Record>(Class<C> type, IntFunction<C> create, ToIntFunction<C> number) {
    int decode(Json body) {
      return number.applyAsInt(body.as(type));
    }

    void register(StateMachine machine) {
      machine.on(
          type,
          (state, command) -> {
            state.put(Json.of(number.applyAsInt(command)), Json.of(true));
            return new InsertOk();
          });
    }
  }

  private static final Write<Add> ADD = new Write<>(Add.class, n -> new Add(n, "a"), Add::number);

  private static final Write<AddNegated> ADD_NEGATED =
      new Write<>(AddNegated.class, n -> new AddNegated(-n), add -> -add.negated());

  private static final List<Write<?>> REPAIRED =
      List.of(new Write<>(Repaired.class, Repaired::of, Repaired::decodeNumber), ADD_NEGATED);

  /** What happens when all gossip nodes restart with a change, and find old items. */
  enum Outcome {
    KEEPS_WRITES,
    STOPS
  }

  // The writes are records of functions without state.
  @SuppressWarnings("ImmutableEnumChecker")
  enum Change {
    OPTIONAL_COMPONENT_ADDED(
        Outcome.KEEPS_WRITES,
        new Write<>(
            WithOptionalOwner.class,
            n -> new WithOptionalOwner(n, "a", Optional.of("b")),
            WithOptionalOwner::number)),
    COMPONENT_ADDED(
        Outcome.STOPS,
        new Write<>(WithOwner.class, n -> new WithOwner(n, "a", "b"), WithOwner::number)),
    COMPONENT_REMOVED(
        Outcome.KEEPS_WRITES,
        new Write<>(WithoutNote.class, WithoutNote::new, WithoutNote::number)),
    COMPONENT_RENAMED(
        Outcome.STOPS, new Write<>(WithValue.class, n -> new WithValue(n, "a"), WithValue::value)),
    COMPONENT_RENAMED_IN_JAVA_ONLY(
        Outcome.KEEPS_WRITES,
        new Write<>(
            WithValueUnderOldName.class,
            n -> new WithValueUnderOldName(n, "a"),
            WithValueUnderOldName::value)),
    COMPONENT_RENAMED_AND_MADE_OPTIONAL(
        Outcome.STOPS,
        new Write<>(
            WithOptionalValue.class,
            n -> new WithOptionalValue(Optional.of(n), "a"),
            add -> add.value().orElseThrow())),
    COMPONENT_WIDENED(
        Outcome.KEEPS_WRITES,
        new Write<>(WithLong.class, n -> new WithLong(n, "a"), add -> (int) add.number())),
    COMPONENT_RETYPED(
        Outcome.STOPS,
        new Write<>(
            WithList.class, n -> new WithList(List.of(n), "a"), add -> add.number().get(0))),
    COMMAND_ADDED(Outcome.KEEPS_WRITES, List.of(ADD), List.of(ADD, ADD_NEGATED)),
    COMMAND_REMOVED(Outcome.STOPS, List.of(ADD, ADD_NEGATED), List.of(ADD));

    final Outcome outcome;
    final List<Write<?>> before;
    final List<Write<?>> after;

    Change(Outcome outcome, Write<?> changedAdd) {
      this(outcome, List.of(ADD), List.of(changedAdd));
    }

    Change(Outcome outcome, List<Write<?>> before, List<Write<?>> after) {
      this.outcome = outcome;
      this.before = before;
      this.after = after;
    }
  }

  record Insert(int number) {}

  record InsertOk() {}

  record Read() {}

  record ReadOk(List<Integer> numbers) {}

  record Item(String type, Json body) {}

  private record GossipSet(Replication replication, List<Write<?>> writes, Set<Integer> numbers)
      implements Items {
    @Override
    public void apply(String incarnation, int position, Json value) {
      Item item = value.as(Item.class);
      Write<?> write =
          writes.stream()
              .filter(candidate -> MessageType.of(candidate.type()).equals(item.type()))
              .findFirst()
              .orElseThrow();
      numbers.add(write.decode(item.body()));
    }
  }

  enum Engine {
    RAFT,
    GOSSIP
  }

  /** One cluster that goes through one change. */
  private static final class Upgrade {
    private final Engine engine;
    private final boolean takesSnapshots;
    private final TestCluster<Challenge> cluster;
    private final Set<Integer> acknowledged = new HashSet<>();
    private final List<String> stops = new ArrayList<>();
    private int lastNumber;

    /** The version of the bean that a node gets when it starts. */
    private List<Write<?>> version;

    Upgrade(Engine engine, Change change, boolean takesSnapshots, long seed) {
      this.engine = engine;
      this.takesSnapshots = takesSnapshots;
      version = change.before;
      cluster = new TestCluster<>(NODES, seed, engine == Engine.RAFT ? this::raft : this::gossip);
      cluster.disturb(Duration.ofMillis(20), /* lossRate= */ 0, /* duplicationRate= */ 0.1);
      // Gossip has no snapshots, but it compacts a journal of more than 4,096 items.
      write(engine == Engine.GOSSIP && takesSnapshots ? 4200 : 20);
      // Reads are commands too, so these reads push all writes out of Raft's log.
      for (int i = 0; engine == Engine.RAFT && takesSnapshots && i < 100; i++) {
        cluster.request(0, new Read());
        cluster.run(Duration.ofMillis(100));
      }
    }

    private static Record create(List<Write<?>> writes, Insert insert) {
      return writes.get(insert.number() % writes.size()).create().apply(insert.number());
    }

    private Challenge raft(Collaborators collaborators) {
      List<Write<?>> writes = version;
      StateMachine machine =
          new StateMachine()
              .on(
                  Read.class,
                  (state, read) ->
                      new ReadOk(
                          state.keySet().stream().map(key -> key.as(Integer.class)).toList()));
      writes.forEach(write -> write.register(machine));
      Map<String, String> tuning = takesSnapshots ? Map.of("snapshot-bytes", "1") : Map.of();
      return (nodes, on) -> {
        Agreement<Record> raft =
            Configs.consensus(tuning).apply(collaborators).start(nodes, on, machine);
        on.request(Insert.class, insert -> raft.submit(create(writes, insert)));
        on.request(Read.class, raft::submitFor);
      };
    }

    private Challenge gossip(Collaborators collaborators) {
      List<Write<?>> writes = version;
      return (nodes, on) -> {
        CompletionStage<GossipSet> started =
            Configs.gossip(Map.of())
                .apply(collaborators)
                .start(
                    nodes, on, replication -> new GossipSet(replication, writes, new TreeSet<>()));
        on.request(
            Insert.class,
            insert -> {
              Record body = create(writes, insert);
              Json item = Json.of(new Item(MessageType.of(body.getClass()), Json.of(body)));
              return started
                  .thenCompose(set -> set.replication().add(item))
                  .thenApply(unused -> new InsertOk());
            });
        on.request(
            Read.class, read -> started.thenApply(set -> new ReadOk(List.copyOf(set.numbers()))));
      };
    }

    /** Runs a step of the test, and records the message of a node that stops in it. */
    private void recordStop(Runnable step) {
      try {
        step.run();
      } catch (Violation violation) {
        assertThat(engine).isEqualTo(Engine.GOSSIP);
        assertThat(violation).hasMessageContainingAll("the node stops", "same journal");
        stops.add(violation.getMessage());
      }
    }

    private void settle() {
      int earlierStops;
      do {
        earlierStops = stops.size();
        recordStop(() -> cluster.run(Duration.ofSeconds(10)));
      } while (stops.size() > earlierStops);
    }

    void write(int count) {
      settle();
      List<TestReply> replies = new ArrayList<>();
      for (int i = 0; i < count; i++) {
        replies.add(cluster.request(cluster.random().nextInt(NODES), new Insert(++lastNumber)));
        recordStop(() -> cluster.run(Duration.ofMillis(2)));
      }
      settle();
      for (int i = 0; i < count; i++) {
        if (replies.get(i).arrived() && replies.get(i).isOk()) {
          acknowledged.add(lastNumber - count + 1 + i);
        }
      }
    }

    void restart(int node, List<Write<?>> newVersion) {
      version = newVersion;
      recordStop(cluster.node(node)::restart);
    }

    void restartAll(List<Write<?>> newVersion) {
      for (int node = 0; node < NODES; node++) {
        cluster.node(node).kill();
      }
      for (int node = 0; node < NODES; node++) {
        restart(node, newVersion);
      }
      settle();
    }

    /** Returns what each node that answers has read. */
    List<Set<Integer>> read() {
      List<Set<Integer>> results = new ArrayList<>();
      for (int node = 0; node < NODES; node++) {
        TestReply reply = cluster.request(node, new Read());
        settle();
        if (reply.arrived() && reply.isOk()) {
          results.add(new HashSet<>(reply.body(ReadOk.class).numbers()));
        }
      }
      return results;
    }

    void assertAllNodesHaveAllWrites() {
      assertThat(read()).hasSize(NODES).allMatch(numbers -> numbers.containsAll(acknowledged));
    }
  }

  @ParameterizedTest
  @EnumSource
  void nodesThatRestartTogetherKeepAllWritesOrStopUntilTheyAreRepaired(Change change) {
    forEachUpgrade(
        change,
        upgrade -> {
          assertThat(upgrade.acknowledged).hasSize(upgrade.lastNumber);

          upgrade.restartAll(change.after);

          if (upgrade.engine == Engine.RAFT || change.outcome == Outcome.KEEPS_WRITES) {
            upgrade.write(10);
            assertThat(upgrade.stops).isEmpty();
          } else {
            assertThat(upgrade.stops).hasSize(NODES).allMatch(stop -> stop.contains("\"add"));
            upgrade.restartAll(change.before);
          }
          upgrade.assertAllNodesHaveAllWrites();
        });
  }

  /** The nodes of both versions take writes, so each version meets the records of the other. */
  @ParameterizedTest
  @EnumSource
  void nodesThatAreUpgradedOneByOneKeepAllWritesOrStop(Change change) {
    forEachUpgrade(
        change,
        upgrade -> {
          for (int node = 0; node < NODES; node++) {
            upgrade.restart(node, change.after);
            upgrade.write(10);
            assertThat(upgrade.read())
                .allMatch(numbers -> numbers.containsAll(upgrade.acknowledged));
          }
          // Even a safe change stops an old gossip node, once an upgraded node has used something
          // new.
          boolean needsRepair = upgrade.engine == Engine.GOSSIP && change.outcome == Outcome.STOPS;
          upgrade.restartAll(needsRepair ? REPAIRED : change.after);
          upgrade.assertAllNodesHaveAllWrites();
        });
  }

  private static void forEachUpgrade(Change change, Consumer<Upgrade> test) {
    for (long seed = 1; seed <= SEEDS; seed++) {
      for (Engine engine : Engine.values()) {
        test.accept(new Upgrade(engine, change, /* takesSnapshots= */ false, seed));
        // Gossip needs thousands of writes for a compaction, so only the long suite reaches one.
        if (engine == Engine.RAFT || seed == SEED_WITH_COMPACTION) {
          test.accept(new Upgrade(engine, change, /* takesSnapshots= */ true, seed));
        }
      }
    }
  }
}
