package dev.glomers.workload.rwregister;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.protocol.Json;
import dev.glomers.runtime.Inspectable;
import dev.glomers.runtime.Inspectable.Version;
import dev.glomers.workload.rwregister.ObservedVersions.SupersededWrite;
import dev.glomers.workload.rwregister.VersionViolation.MissingAfterWrite;
import dev.glomers.workload.rwregister.VersionViolation.Regression;
import dev.glomers.workload.rwregister.VersionViolation.ReusedTimestamp;
import dev.glomers.workload.rwregister.VersionViolation.UnstableTimestamp;
import dev.glomers.workload.transaction.Datatype;
import dev.glomers.workload.transaction.TxnNotation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests how the version order of a key, here key 1, is learned from the nodes' timestamps. */
class ObservedVersionsTest {
  private final ObservedVersions versions = new ObservedVersions();
  private final StubNode node = new StubNode();
  private final StubNode otherNode = new StubNode();

  @Test
  void valuesOfAKeyAreOrderedByTheVersionTimestampsThatTheNodesAssigned() {
    observe(node, version(7, 1));
    observe(node, version(8, 3));
    observe(otherNode, version(7, 1));
    assertThat(versions.violations()).isEmpty();
    assertThat(versions.versionOrder(1)).containsExactly(7, 8);
    assertThat(versions.versionOrder(2)).isEmpty();
  }

  @Test
  void valueSeenWithTwoTimestampsIsAnUnstableVersion() {
    observe(node, version(7, 1));
    observe(otherNode, version(7, 2));
    assertOnlyViolation(
        "unstable-version", new UnstableTimestamp("n0", 1, version(7, 1), version(7, 2)));
  }

  @Test
  void twoValuesWithOneTimestampAreAReusedVersion() {
    observe(node, version(7, 1));
    observe(otherNode, version(8, 1));
    assertOnlyViolation("reused-version", new ReusedTimestamp(1, 7, 8, List.of(1L)));
  }

  @Test
  void nodeThatReturnsToAnOlderVersionIsReported() {
    observe(node, version(7, 1));
    observe(node, version(8, 2));
    observe(node, version(8, 2));
    assertThat(versions.violations()).isEmpty();
    observe(node, version(7, 1));
    assertOnlyViolation("version-went-back", new Regression("n0", 1, version(8, 2), version(7, 1)));
  }

  @Test
  void readOfAnUnseenValueRecordsTheNodesVersion() {
    node.versions.put(1, version(7, 1));
    commit("r1=7");
    assertThat(versions.versionOrder(1)).containsExactly(7);
    assertThat(versions.supersededWrites()).isEmpty();
  }

  @Test
  void readOfAKnownValueOrOfNoValueDoesNotInspectTheNode() {
    observe(otherNode, version(7, 1));
    node.versions.put(1, version(8, 2));
    commit("r1=7");
    commit("r1=0");
    commit("r1");
    assertThat(versions.versionOrder(1)).containsExactly(7);
  }

  @Test
  void writeRecordsTheNodesVersion() {
    node.versions.put(1, version(7, 1));
    commit("w1=7");
    assertThat(versions.versionOrder(1)).containsExactly(7);
    assertThat(versions.supersededWrites()).isEmpty();
    assertThat(versions.violations()).isEmpty();
  }

  @Test
  void writeIsSupersededIfTheNodeHoldsAnotherValueRightAfterCommitting() {
    node.versions.put(1, version(8, 2));
    commit("w1=7");
    assertThat(versions.supersededWrites()).containsExactly(new SupersededWrite(1, 7, 8));
  }

  @Test
  void writeIsLostIfTheNodeHoldsNoValueRightAfterCommitting() {
    commit("r1=7");
    assertThat(versions.violations()).isEmpty();
    commit("w1=7");
    assertOnlyViolation("lost-write", new MissingAfterWrite("n0", 1, 7));
  }

  @Test
  void writeOverwrittenByItsOwnTransactionDoesNotCountAsSuperseded() {
    node.versions.put(1, version(8, 1));
    commit("w1=7 w1=8");
    assertThat(versions.supersededWrites()).isEmpty();
  }

  private static Version version(int value, long timestamp) {
    return new Version(Json.of(value), List.of(timestamp));
  }

  /** Records that a node holds the given version of key 1. */
  private void observe(StubNode holder, Version version) {
    versions.observe("n0", holder, 1, version);
  }

  /** Reports that {@link #node} has committed a transaction, written in {@link TxnNotation}. */
  private void commit(String notation) {
    versions.inspectAfterCommit("n0", node, TxnNotation.result(Datatype.REGISTER, notation));
  }

  private void assertOnlyViolation(String kind, VersionViolation expected) {
    assertThat(versions.violations()).containsExactly(expected);
    assertThat(expected.kind().name()).isEqualTo(kind);
    assertThat(expected.summary()).contains("key 1");
  }

  /** A node whose version of each key is set by the test. */
  private static final class StubNode implements Inspectable {
    private final Map<Integer, Version> versions = new HashMap<>();

    @Override
    public Set<Json> keys() {
      throw new UnsupportedOperationException();
    }

    @Override
    public @Nullable Version version(Json key) {
      return versions.get(key.as(Integer.class));
    }
  }
}
