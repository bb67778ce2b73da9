package dev.glomers.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.part.Parts;
import dev.glomers.protocol.Message;
import dev.glomers.runtime.Challenge;
import dev.glomers.runtime.Cluster;
import dev.glomers.runtime.Handlers;
import dev.glomers.runtime.KvClient;
import dev.glomers.runtime.MessageBus;
import dev.glomers.runtime.Scheduler;
import dev.glomers.runtime.Store;
import java.time.Duration;
import java.util.List;
import java.util.NoSuchElementException;
import org.junit.jupiter.api.Test;

/** Tests constructor injection into classes that have no CDI annotations. */
class WiringTest {
  /** A challenge that does nothing. */
  abstract static class IdleChallenge implements Challenge {
    @Override
    public void start(Cluster cluster, Handlers on) {}
  }

  static final class SingleConstructor extends IdleChallenge {
    private final KvClient kv;

    SingleConstructor(@Store("seq-kv") KvClient kv) {
      this.kv = kv;
    }
  }

  /** A challenge whose KvClient parameter does not say which store it wants. */
  static final class UnqualifiedStore extends IdleChallenge {
    UnqualifiedStore(KvClient kv) {}
  }

  static final class AmbiguousConstructors extends IdleChallenge {
    AmbiguousConstructors(MessageBus bus) {}

    AmbiguousConstructors(Scheduler scheduler) {}
  }

  private static <C extends Challenge> C instantiate(Class<C> challenge) {
    Wiring<C> wiring = Wiring.of(Parts.find().get("1-echo"), challenge);
    return new TestCluster<>(1, wiring).node(0).challenge();
  }

  @Test
  void singleConstructorIsUsedWithoutAnInjectAnnotation() {
    assertThat(instantiate(SingleConstructor.class).kv).isNotNull();
  }

  @Test
  void severalConstructorsWithoutAnInjectAnnotationAreRejected() {
    assertThatThrownBy(() -> instantiate(AmbiguousConstructors.class))
        .isInstanceOf(NoSuchElementException.class)
        .hasMessageStartingWith("glomers.challenge: no constructor of ")
        .hasMessageContaining("AmbiguousConstructors");
  }

  @Test
  void errorForAnUninjectableParameterNamesItsTypeAndConstructor() {
    assertThatThrownBy(() -> instantiate(UnqualifiedStore.class))
        .hasMessageContaining("KvClient")
        .hasMessageContaining("the constructor of " + UnqualifiedStore.class.getName());
  }

  static final class AllStores implements Challenge {
    private final List<KvClient> stores;

    AllStores(
        @Store("seq-kv") KvClient seq,
        @Store("lin-kv") KvClient lin,
        @Store("lww-kv") KvClient lww) {
      this.stores = List.of(seq, lin, lww);
    }

    @Override
    public void start(Cluster cluster, Handlers on) {
      stores.forEach(store -> store.write("k", 1));
    }
  }

  @Test
  void storeQualifiersInjectClientsOfTheMatchingServices() {
    NodeFactory nodes = Wiring.of(Parts.find().get("1-echo"), AllStores.class);
    TestCluster<Challenge> cluster = new TestCluster<>(1, nodes::create);
    cluster.run(Duration.ofSeconds(1));
    assertThat(cluster.sent())
        .extracting(Message::dest)
        .containsSubsequence("seq-kv", "lin-kv", "lww-kv");
  }
}
