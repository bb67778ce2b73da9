package dev.glomers.simulation.world;

import dev.glomers.protocol.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The journal file on a {@link SimulatedDisk}, modeled as a header and records instead of bytes.
 *
 * <p>A record is invalid if its checksum would fail. As on a real disk, recovery cannot know
 * whether an invalid record was torn by a crash or damaged after its sync, and decides by the
 * record's position: invalid records at the end are truncated, and an invalid record before a valid
 * one makes the journal corrupt.
 */
final class SimulatedJournal {
  private final List<Json> records = new ArrayList<>();
  private final SortedSet<Integer> invalidIndexes = new TreeSet<>();
  private boolean headerDamaged;

  void append(List<Json> newRecords) {
    records.addAll(newRecords);
  }

  /** Appends a record of which only a part has reached the disk. */
  void appendTorn(Json record) {
    records.add(record);
    damageRecord(records.size() - 1);
  }

  /** Removes all records but the first {@code recordCount}. */
  void truncate(int recordCount) {
    invalidIndexes.removeIf(index -> index >= recordCount);
    records.subList(recordCount, records.size()).clear();
  }

  void damageRecord(int index) {
    invalidIndexes.add(index);
  }

  void damageHeader() {
    headerDamaged = true;
  }

  /** Returns whether the header and all records are valid. */
  boolean isIntact() {
    return !headerDamaged && invalidIndexes.isEmpty();
  }

  /** Returns whether the journal has damage that no torn write explains. */
  boolean isCorrupt() {
    return headerDamaged || validPrefixSize() + invalidIndexes.size() < records.size();
  }

  /** Returns the number of records before the first invalid record. */
  int validPrefixSize() {
    return invalidIndexes.isEmpty() ? records.size() : invalidIndexes.first();
  }

  List<Json> validPrefix() {
    return List.copyOf(records.subList(0, validPrefixSize()));
  }
}
