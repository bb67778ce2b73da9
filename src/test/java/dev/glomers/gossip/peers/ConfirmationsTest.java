package dev.glomers.gossip.peers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.gossip.logs.Arrival.Item;
import dev.glomers.gossip.logs.Incarnations;
import dev.glomers.gossip.logs.Replica;
import dev.glomers.gossip.logs.VersionVector;
import dev.glomers.protocol.Json;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ConfirmationsTest {
  private static final String LOG = "n3.1";

  private final Replica replica = new Replica(new Incarnations("n1.1"), () -> false);
  private final VersionVector reported = new VersionVector();
  private final Confirmations confirmations = new Confirmations(replica, reported);

  private void report(Item item, int second) {
    reported.include(item);
    confirmations.recordReport(Duration.ofSeconds(second));
  }

  private void receive(Item item) {
    replica.addIfNew(item);
    confirmations.refresh();
  }

  private static Item item(int position) {
    return new Item(LOG, position, Json.of(position));
  }

  @Test
  void reportCountsOnlyOnceThisNodeHoldsAllOfIt() {
    Item own = replica.appendOwn(Json.of("a"));
    reported.include(item(1));
    report(own, 1);
    assertThat(confirmations.length(own.log())).isZero();
    receive(item(1));
    assertThat(confirmations.length(own.log())).isEqualTo(1);
  }

  @Test
  void laterReportDoesNotExtendTheWait() {
    report(item(1), 1);
    report(item(2), 2);
    receive(item(1));
    assertThat(confirmations.length(LOG)).isEqualTo(1);
    receive(item(2));
    assertThat(confirmations.length(LOG)).isEqualTo(2);
  }

  @Test
  void awaitedItemsNeedNotBeDurable() {
    replica.trackDurability();
    report(item(1), 1);
    receive(item(1));
    assertThat(confirmations.length(LOG)).isEqualTo(1);
  }

  @Test
  void peerIsAheadFromItsFirstReportUntilTheItemArrives() {
    report(item(1), 1);
    report(item(1), 5);
    assertThat(confirmations.isAheadFor(Duration.ofSeconds(3), Duration.ofSeconds(5))).isTrue();
    receive(item(1));
    assertThat(confirmations.isAheadFor(Duration.ZERO, Duration.ofSeconds(9))).isFalse();
  }
}
