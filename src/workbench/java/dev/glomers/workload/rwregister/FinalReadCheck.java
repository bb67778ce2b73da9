package dev.glomers.workload.rwregister;

import static dev.glomers.workload.transaction.Observation.Kind.FINAL_READ;
import static dev.glomers.workload.transaction.TransactionAnomalies.DIVERGED;
import static dev.glomers.workload.transaction.TransactionAnomalies.IGNORED_WRITE;
import static dev.glomers.workload.transaction.TransactionAnomalies.LOST_WRITE;
import static dev.glomers.workload.transaction.TransactionAnomalies.UNREPLICATED;

import dev.glomers.history.Evidence;
import dev.glomers.history.Operation;
import dev.glomers.workload.EndState;
import dev.glomers.workload.Findings;
import dev.glomers.workload.rwregister.RegisterEvidence.Diverged;
import dev.glomers.workload.rwregister.RegisterEvidence.LostWrite;
import dev.glomers.workload.transaction.ConsistencyModels;
import dev.glomers.workload.transaction.Dependencies;
import dev.glomers.workload.transaction.KeyAccess;
import dev.glomers.workload.transaction.KeyValue;
import dev.glomers.workload.transaction.Observation;
import dev.glomers.workload.transaction.Read;
import dev.glomers.workload.transaction.Transaction;
import dev.glomers.workload.transaction.Transactions;
import dev.glomers.workload.transaction.Write;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks the final reads, which clients make after the faults have ended and the nodes have had
 * time to converge. All final reads of a key must return its newest version. The check finds:
 *
 * <ul>
 *   <li>{@code diverged}: two final reads of a key return different values.
 *   <li>{@code unreplicated}: in addition, one of those reads found no value at all, or its node
 *       has never returned a peer's write. Nodes that merely apply the same writes in different
 *       orders do neither.
 *   <li>{@code lost-write}: the final reads agree on a version that is known to be older than a
 *       write which had to survive.
 *   <li>{@code ignored-write}: they agree on a version that such a write's transaction had read.
 * </ul>
 *
 * <p>Otherwise the final value must be newer than the key's other surviving writes. The check adds
 * that order to the dependency graph as ww edges, where a contradiction shows as a cycle.
 */
final class FinalReadCheck {
  private final Transactions transactions;
  private final Dependencies dependencies;
  private final CausalCheck causalCheck;
  private final ConsistencyModels models;
  private final EndState endState;
  private final Findings findings;

  /**
   * The versions that were read at a node which did not lose its state afterward. The set stays
   * empty if no node was killed, because then no write can have been lost in a kill.
   */
  private final Set<KeyValue> versionsAtSurvivors = new HashSet<>();

  /** Maps each key to the first final read that returned each distinct value. */
  private final SortedMap<Integer, Map<Integer, Read>> finalReadsByKey = new TreeMap<>();

  /** Caches for each node whether any of its reads returned a value that another node wrote. */
  private final Map<String, Boolean> hasReadFromPeer = new HashMap<>();

  FinalReadCheck(
      Transactions transactions,
      Dependencies dependencies,
      CausalCheck causalCheck,
      ConsistencyModels models,
      EndState endState,
      Findings findings) {
    this.transactions = transactions;
    this.dependencies = dependencies;
    this.causalCheck = causalCheck;
    this.models = models;
    this.endState = endState;
    this.findings = findings;
  }

  void check() {
    boolean anyNodeKilled = endState.anyNodeKilled();
    for (Transaction reader : transactions.committed()) {
      if (anyNodeKilled && !endState.lostStateAfter(reader.operation())) {
        collectVersionsAtSurvivor(reader);
      }
      // The last probe of each node writes a key, and its read of that key is no final read.
      boolean isReadOnly = reader.accesses().stream().allMatch(KeyAccess::isRead);
      if (reader.operation().isFinal() && isReadOnly) {
        collectFinalReads(reader);
      }
    }
    for (Map<Integer, Read> readsByValue : finalReadsByKey.values()) {
      List<Read> reads = List.copyOf(readsByValue.values());
      if (reads.size() > 1) {
        reportDivergence(reads.get(0), reads.get(1));
        reads.stream()
            .filter(this::showsNoReplication)
            .forEach(read -> reportUnreplicated(read, reads));
      } else {
        checkIsNewest(reads.get(0));
      }
    }
  }

  private void collectVersionsAtSurvivor(Transaction reader) {
    for (KeyAccess access : reader.accesses()) {
      if (access.isRead()) {
        versionsAtSurvivors.add(access.version());
      }
    }
  }

  private void collectFinalReads(Transaction reader) {
    for (KeyAccess access : reader.accesses()) {
      if (access.isRead()) {
        finalReadsByKey
            .computeIfAbsent(access.key(), unused -> new LinkedHashMap<>())
            .putIfAbsent(access.value(), new Read(reader.operation(), access));
      }
    }
  }

  private boolean showsNoReplication(Read finalRead) {
    return finalRead.access().values().isEmpty()
        || !hasReadFromPeer.computeIfAbsent(
            finalRead.operation().node(), this::searchForReadFromPeer);
  }

  private boolean searchForReadFromPeer(String node) {
    return transactions.committed().stream()
        .filter(reader -> reader.operation().node().equals(node))
        .flatMap(reader -> reader.externalReads().stream())
        .map(read -> transactions.writeOf(read.key(), read.value()))
        .anyMatch(write -> write != null && !write.writer().operation().node().equals(node));
  }

  /** Reports a read if another final read of its key returned a committed write. */
  private void reportUnreplicated(Read read, List<Read> finalReadsOfKey) {
    for (Read other : finalReadsOfKey) {
      Operation writer = writerOf(other);
      if (!other.equals(read) && writer != null && writer.isOk()) {
        findings.add(UNREPLICATED, new Diverged(read, other, writer, writerOf(read)));
        return;
      }
    }
  }

  private void reportDivergence(Read first, Read second) {
    boolean isFirstBehind = seemsOlder(first, second);
    Read behind = isFirstBehind ? first : second;
    Read ahead = isFirstBehind ? second : first;
    findings.add(DIVERGED, new Diverged(behind, ahead, writerOf(ahead), writerOf(behind)));
  }

  /**
   * Returns whether one read returned an older version than another. Where that is unknown, the
   * version whose transaction began earlier counts as the older one.
   */
  private boolean seemsOlder(Read read, Read other) {
    Write write = writeOf(read);
    Write otherWrite = writeOf(other);
    if (write == null || otherWrite == null) {
      return write == null;
    }
    return causalCheck.isOlder(write.value(), otherWrite)
        || (!causalCheck.isOlder(otherWrite.value(), write)
            && write.writer().id() < otherWrite.writer().id());
  }

  private @Nullable Write writeOf(Read read) {
    return transactions.writeOf(read.key(), read.access().value());
  }

  private @Nullable Operation writerOf(Read read) {
    Write write = writeOf(read);
    return write == null ? null : write.writer().operation();
  }

  private void checkIsNewest(Read finalRead) {
    int key = finalRead.key();
    int finalValue = finalRead.access().value();
    for (Write write : transactions.keyHistory(key).writes()) {
      if (write.value() == finalValue || !mustSurvive(write)) {
        continue;
      }
      Evidence evidence = new LostWrite(write.writer().operation(), write.value(), finalRead);
      if (causalCheck.isOlder(finalValue, write)) {
        findings.add(LOST_WRITE, evidence);
        continue;
      }
      dependencies.addWriteOrder(
          key, new Observation(FINAL_READ, write.value(), finalValue, finalRead.operation()));
      // Under the other models, the new edge closes a forbidden cycle with that read.
      if (models.allowsWritesBeforeReads()
          && write.writer().externalReads().contains(finalRead.access().version())) {
        findings.add(IGNORED_WRITE, evidence);
      }
    }
  }

  /** Returns whether the final reads must return the value of this write or a newer one. */
  private boolean mustSurvive(Write write) {
    Operation writer = write.writer().operation();
    boolean nodeHasRecovered = endState.allNodesRecovered() || endState.isAtCoreNode(writer);
    boolean outlivedKills =
        !endState.lostStateAfter(writer)
            || versionsAtSurvivors.contains(new KeyValue(write.key(), write.value()));
    return write.isInstalled() && nodeHasRecovered && outlivedKills;
  }
}
