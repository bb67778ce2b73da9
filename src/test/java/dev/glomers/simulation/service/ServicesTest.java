package dev.glomers.simulation.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.RpcException;
import dev.glomers.protocol.wire.Codec;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Tests that the simulated key-value stores and timestamp oracle behave like Maelstrom's. */
class ServicesTest {
  private static final int MISSING = -1;

  private final Service linKv = Service.linearizableKv();
  private final Service seqKv = new SequentialKv(new SplittableRandom(1), true);

  @Test
  void readAndCasOfAnUnwrittenKeyFailWithKeyDoesNotExist() {
    assertError(ErrorCode.KEY_DOES_NOT_EXIST, linKv, "{'type':'read','key':'x'}");
    assertError(ErrorCode.KEY_DOES_NOT_EXIST, linKv, "{'type':'cas','key':'x','from':1,'to':2}");
  }

  @Test
  void linKvReturnsOneNodesWriteToAnotherNode() {
    handle(linKv, "n0", "{'type':'write','key':'x','value':[1,2]}");
    assertThat(read(linKv, "n1")).isEqualTo("[1,2]");
  }

  @Test
  void casSucceedsOnlyIfTheCurrentValueMatches() {
    handle(linKv, "n0", "{'type':'write','key':'x','value':1}");
    assertError(ErrorCode.PRECONDITION_FAILED, linKv, "{'type':'cas','key':'x','from':2,'to':3}");
    handle(linKv, "n0", "{'type':'cas','key':'x','from':1,'to':3}");
    assertThat(read(linKv, "n0")).isEqualTo("3");
  }

  @Test
  void casWithCreateIfNotExistsCreatesAMissingKey() {
    handle(linKv, "n0", "{'type':'cas','key':'x','from':null,'to':3,'create_if_not_exists':true}");
    assertThat(read(linKv, "n0")).isEqualTo("3");
  }

  @Test
  void seqKvWriterReadsItsOwnWritesWhileNewClientsMayReadStaleValues() {
    for (int value = 0; value < 20; value++) {
      write(seqKv, "n0", value);
      assertThat(read(seqKv, "n0")).isEqualTo(String.valueOf(value));
    }
    assertThat(valuesReadByNewClients(20)).hasSizeGreaterThan(5);
  }

  @Test
  void seqKvReadsAreMonotonicForAClientThatLagsByFewerThan32Versions() {
    for (int value = 0; value < 20; value++) {
      write(seqKv, "n0", value);
    }
    int last = MISSING;
    for (int i = 0; i < 50; i++) {
      int seen = readOrMissing(seqKv, "n1");
      assertThat(seen).isGreaterThanOrEqualTo(last);
      last = seen;
    }
  }

  @Test
  void seqKvClientReadsTheLatestStateAfterWritingANewValue() {
    for (int value = 0; value < 20; value++) {
      write(seqKv, "n0", value);
    }
    handle(seqKv, "n1", "{'type':'write','key':'y','value':1}");
    assertThat(read(seqKv, "n1")).isEqualTo("19");
  }

  @Test
  void seqKvClientMayStayStaleAfterAWriteThatChangesNothing() {
    write(seqKv, "n0", 0);
    for (int value = 1; value < 20; value++) {
      write(seqKv, "n0", value);
    }
    Set<Integer> seen = new HashSet<>();
    for (int client = 0; client < 100; client++) {
      String id = "s" + client;
      handle(seqKv, id, "{'type':'write','key':'x','value':7}");
      seen.add(readOrMissing(seqKv, id));
      // Unless the client saw the version in which x was already 7, its write took effect.
      // Overwrite it, so that the next client does not find 7 in the newest version.
      write(seqKv, "n0", 19 + client);
    }
    assertThat(seen).hasSizeGreaterThan(1);
  }

  @Test
  void seqKvReadsOfAFarLaggingClientGoBackInTimeOnlyWithWrapAround() {
    assertThat(anyReadGoesBackInTime(true)).isTrue();
    assertThat(anyReadGoesBackInTime(false)).isFalse();
  }

  private static boolean anyReadGoesBackInTime(boolean wrapsAround) {
    for (int seed = 0; seed < 20; seed++) {
      Service service = new SequentialKv(new SplittableRandom(seed), wrapsAround);
      for (int value = 0; value < 200; value++) {
        write(service, "n0", value);
      }
      int last = MISSING;
      for (int i = 0; i < 10; i++) {
        int seen = readOrMissing(service, "n1");
        if (seen < last) {
          return true;
        }
        last = seen;
      }
    }
    return false;
  }

  @Test
  void lwwKvReplicasNeverConverge() {
    Service service = Service.lastWriteWinsKv(new SplittableRandom(1));
    write(service, "n0", 1);
    for (int i = 0; i < 1000; i++) {
      readOrMissing(service, "n0");
    }
    Set<Integer> seen = new HashSet<>();
    for (int i = 0; i < 50; i++) {
      seen.add(readOrMissing(service, "n1"));
    }
    assertThat(seen).containsExactlyInAnyOrder(MISSING, 1);
  }

  @Test
  void newestValueIsTheLastWriteWhateverReadsReturn() {
    Json key = Json.of("x");
    for (Service store : List.of(linKv, seqKv, Service.lastWriteWinsKv(new SplittableRandom(1)))) {
      assertThat(store.newestValue(key)).isNull();
      for (int value = 0; value < 40; value++) {
        write(store, "n0", value);
        readOrMissing(store, "s" + value);
        assertThat(store.newestValue(key)).isEqualTo(Json.of(value));
      }
    }
  }

  @Test
  void timestampOracleReturnsConsecutiveNumbersAcrossNodes() {
    Service oracle = Service.timestampOracle();
    assertThat(handle(oracle, "n0", "{'type':'ts'}")).isEqualTo("{\"ts\":0}");
    assertThat(handle(oracle, "n1", "{'type':'ts'}")).isEqualTo("{\"ts\":1}");
  }

  private Set<Integer> valuesReadByNewClients(int clientCount) {
    Set<Integer> seen = new HashSet<>();
    for (int i = 0; i < clientCount; i++) {
      seen.add(readOrMissing(seqKv, "s" + i));
    }
    return seen;
  }

  private static void write(Service service, String src, int value) {
    handle(service, src, "{'type':'write','key':'x','value':" + value + "}");
  }

  /**
   * Reads the key x on behalf of a sender, and returns {@link #MISSING} if the key does not exist.
   */
  private static int readOrMissing(Service service, String src) {
    try {
      return Integer.parseInt(read(service, src));
    } catch (RpcException missing) {
      return MISSING;
    }
  }

  private static String read(Service service, String src) {
    String reply = handle(service, src, "{'type':'read','key':'x'}");
    return reply.substring("{\"value\":".length(), reply.length() - 1);
  }

  private static void assertError(ErrorCode code, Service service, String body) {
    assertThatThrownBy(() -> handle(service, "n0", body))
        .isInstanceOfSatisfying(RpcException.class, e -> assertThat(e.is(code)).isTrue());
  }

  private static String handle(Service service, String src, String body) {
    String line = "{'src':'%s','dest':'kv','body':%s}".formatted(src, body).replace('\'', '"');
    byte[] bytes = line.getBytes(StandardCharsets.UTF_8);
    return Json.of(service.handle(Codec.decode(bytes, 0, bytes.length))).toString();
  }
}
