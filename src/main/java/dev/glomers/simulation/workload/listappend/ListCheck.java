package dev.glomers.simulation.workload.listappend;

import static dev.glomers.simulation.workload.transaction.Transactions.NOBODY;

import dev.glomers.simulation.workload.Findings;
import dev.glomers.simulation.workload.History.Clue;
import dev.glomers.simulation.workload.Operation;
import dev.glomers.simulation.workload.transaction.WriterCheck;
import dev.glomers.simulation.workload.transaction.Transactions;
import dev.glomers.simulation.workload.transaction.Txn;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks each read, and pairs of reads, regardless of the order of transactions. */
final class ListCheck {
  private final Transactions txns;
  private final boolean recent;
  private final Findings findings;
  private final WriterCheck ofReads;

  /** By key: the read of the longest list. */
  private final Map<Integer, Read> longest = new HashMap<>();

  /** By key: the read that began last. */
  private final Map<Integer, Read> last = new HashMap<>();

  /**
   * @param recent whether reads must have what had been appended before them; if not, that holds in
   *     the end alone
   */
  ListCheck(Transactions txns, boolean recent, Findings findings) {
    this.txns = txns;
    this.recent = recent;
    this.findings = findings;
    this.ofReads = new WriterCheck(txns, findings);
  }

  /** The list that operation {@code i} of a transaction read of a key. */
  private record Read(int number, int i, int key, List<Integer> list, Operation by) {}

  void check() {
    List<Read> reads = new ArrayList<>();
    for (int number : txns.successful()) {
      for (int i : txns.txn(number).reads()) {
        reads.add(read(number, i));
      }
    }
    for (Read read : reads) {
      longest.merge(
          read.key, read, (one, other) -> other.list.size() > one.list.size() ? other : one);
      last.put(read.key, read);
      checkInternally(read);
      ofReads.checkWriters(read.number, read.i);
      if (read.list.stream().distinct().count() < read.list.size()) {
        ofReads.add("duplicate-elements", read.number, read.i, () -> "no element may be repeated");
      }
    }
    reads.forEach(this::checkPrefix);
    for (int number : txns.successful()) {
      checkAppends(number);
    }
    for (int key = 0; key < txns.keys(); key++) {
      checkOrder(key);
    }
  }

  private Read read(int number, int i) {
    return new Read(
        number,
        i,
        txns.txn(number).key(i),
        Arrays.stream(txns.result(number).values(i)).boxed().toList(),
        txns.operation(number));
  }

  private void checkInternally(Read read) {
    Txn txn = txns.txn(read.number);
    List<Integer> expected = new ArrayList<>();
    boolean whole = false;
    for (int i = read.i - 1; i >= 0 && !whole; i--) {
      if (txn.key(i) == read.key) {
        whole = !txn.writes(i);
        expected.addAll(0, read(read.number, i).list);
      }
    }
    int before = read.list.size() - expected.size();
    if (whole
        ? !read.list.equals(expected)
        : before < 0 || !read.list.subList(before, read.list.size()).equals(expected)) {
      String should = whole ? "be " : "end with ";
      // Elle misses this if the earlier read returned null, but not if it returned an empty list.
      ofReads.add(
          "internal",
          read.number,
          read.i,
          () -> "by the transaction's own earlier operations it should " + should + expected);
    }
  }

  private void checkPrefix(Read read) {
    Read all = longest.getOrDefault(read.key, read);
    if (!read.list.equals(all.list.subList(0, read.list.size()))) {
      ofReads.add(
          "incompatible-order",
          read.number,
          read.i,
          () ->
              "another read, of which this is no prefix, found %s: %s".formatted(all.list, all.by));
    }
  }

  /** No successful transaction may have appended to what a refused one had appended. */
  private void checkOrder(int key) {
    int refused = NOBODY;
    for (int element : txns.order(key)) {
      int writer = txns.writer(key, element);
      if (txns.isRefused(writer)) {
        refused = writer;
      } else if (txns.isOk(writer) && refused != NOBODY) {
        Operation kept = txns.operation(refused);
        findings.add(
            "dirty-update",
            () ->
                "%s; key %d kept what had been appended by a refused transaction: %s"
                    .formatted(txns.operation(writer), key, kept));
        refused = NOBODY;
      }
    }
  }

  /** Later reads must have all acknowledged appends. */
  private void checkAppends(int number) {
    Txn txn = txns.txn(number);
    Operation writer = txns.operation(number);
    for (int i = 0; i < txn.size(); i++) {
      Read later = last.get(txn.key(i));
      int element = txn.value(i);
      if (txn.writes(i)
          && txns.rank(txn.key(i), element) == 0
          && later != null
          && (recent || later.by.isFinal())
          && writer.endedBefore(later.by)
          && !later.list.contains(element)) {
        findings.add(
            new Clue("lost-append", writer, later.by, later.key, element),
            () ->
                "%s; element %d is in no list that was read of key %d; the last one was %s, by %s"
                    .formatted(writer, element, later.key, later.list, later.by));
      }
    }
  }
}
