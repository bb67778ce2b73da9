package dev.glomers.output.page;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.protocol.Json;
import dev.glomers.protocol.wire.Codec;
import dev.glomers.simulation.network.RegisterVersion;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RegisterWatcherTest {
  private final RegisterWatcher watcher = new RegisterWatcher();
  private final Map<Json, RegisterVersion> registers = new HashMap<>();

  @BeforeEach
  void addNode() {
    watcher.addNode("n0", registers::get);
  }

  @Test
  void changesToWrittenKeysAreReportedOnceAndGroupedByTransaction() {
    request("[['w',1,10],['w',2,20],['w',3,30],['r',4,null]]");
    store(1, 10, 7);
    store(2, 20, 8);
    store(3, 30, 7);
    store(4, 40, 7);
    assertThat(takeChanges()).isEqualTo("[[[7],[1,10],[3,30]],[[8],[2,20]]]");
    assertThat(takeChanges()).isEqualTo("[]");
  }

  @Test
  void changeToAnOldKeyIsReportedOnlyWhenAClientWritesTheKeyAgain() {
    for (int key = 0; key <= RegisterWatcher.MAX_WATCHED_KEYS; key++) {
      request("[['w'," + key + ",1]]");
    }
    store(0, 1, 7);
    assertThat(takeChanges()).isEqualTo("[]");
    assertThat(request("[['w',1,2]]")).as("key 1 is new").isFalse();
    assertThat(request("[['w',0,2]]")).as("key 0 is new").isTrue();
    assertThat(takeChanges()).isEqualTo("[[[7],[0,1]]]");
  }

  @Test
  void lostValueIsReportedWithAnEmptyTimestamp() {
    request("[['w',1,10]]");
    store(1, 10, 7);
    takeChanges();
    registers.clear();
    assertThat(takeChanges()).isEqualTo("[[[],[1,null]]]");
  }

  @Test
  void malformedTransactionIsIgnored() {
    for (String transaction : List.of("7", "null", "[null]", "[['w']]", "[[null,1,2]]")) {
      assertThat(request(transaction)).as(transaction).isFalse();
    }
  }

  private boolean request(String transaction) {
    String line = "{'src':'c1','dest':'n0','body':{'type':'txn','txn':" + transaction + "}}";
    byte[] bytes = line.replace('\'', '"').getBytes(UTF_8);
    return watcher.watchWrittenKeys(Codec.decode(bytes, 0, bytes.length));
  }

  private void store(int key, int value, long timestamp) {
    registers.put(Json.of(key), new RegisterVersion(Json.of(value), List.of(timestamp)));
  }

  private String takeChanges() {
    return Json.of(watcher.takeChanges("n0")).toString();
  }
}
