package dev.glomers.simulation.workload;

import dev.glomers.protocol.RpcException;
import dev.glomers.simulation.workload.History.Clue;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Part 4: a counter that all nodes add to; at the end every node must know the sum.
 *
 * <p>A final read must be the sum of all acknowledged adds and of any adds of unknown outcome.
 * Maelstrom checks only that, and counts a refused add as unknown. Here a refused add must not be
 * in the sum, all final reads must agree, every read must lie between the least and the greatest
 * sum of the adds begun so far, and one client's reads of a grow-only counter must not go back.
 */
public final class CounterWorkload implements Workload, Checker {
  private static final Read READ = new Read();

  private final Setting setting;
  private final boolean growOnly;
  private final Findings findings = new Findings(Set.of("lost-add", "wrong-sum"));

  /** No add to a {@code g-counter} is negative; some to a {@code pn-counter} are. */
  public CounterWorkload(Setting setting, boolean growOnly) {
    this.setting = setting;
    this.growOnly = growOnly;
  }

  record Add(long delta) implements JepsenForm {
    @Override
    public Object invoked() {
      return delta;
    }
  }

  record AddOk() {}

  record Read() implements JepsenForm {
    @Override
    public Object completed(Object result) {
      return ((ReadOk) result).value();
    }

    @Override
    public Map<String, ?> attributes(boolean last) {
      return last ? Map.of("final?", true) : Map.of();
    }
  }

  record ReadOk(long value) {}

  /** Half reads, half adds of -5 to 4; a grow-only counter skips the negative adds. */
  @Override
  public Record next(int thread, long nowNanos) {
    while (true) {
      if (setting.random().nextBoolean()) {
        return READ;
      }
      int delta = setting.random().nextInt(10) - 5;
      if (delta >= 0 || !growOnly) {
        return new Add(delta);
      }
    }
  }

  @Override
  public boolean hasFinal() {
    return true;
  }

  @Override
  public Optional<Record> nextFinal(int thread, int done, long nowNanos) {
    return done == 0 ? Optional.of(READ) : Optional.empty();
  }

  @Override
  public Optional<Record> nextProbe(int thread, int done) {
    return done == 0 ? Optional.of(new Add(0)) : Optional.empty();
  }

  @Override
  public Client open(Connection connection) {
    return operation ->
        operation instanceof Add
            ? connection.call(operation, AddOk.class)
            : connection.call(operation, ReadOk.class);
  }

  /** As Maelstrom's client, which treats definite errors like all others. */
  @Override
  public Outcome failed(Record operation, RpcException failure) {
    return Outcome.INFO;
  }

  @Override
  public Checker checker() {
    return this;
  }

  @Override
  public Findings check(History history, EndState endState) {
    List<Operation> adds = history.of(Add.class).filter(add -> !add.isRefused()).toList();
    List<Operation> reads = answered(history.of(Read.class));
    Possible possible = Possible.after(adds, endState);
    List<Operation> finals = reads.stream().filter(Operation::isFinal).toList();
    checkSum(
        adds, finals, possible, () -> Possible.after(history.of(Add.class).toList(), endState));
    checkAgreement(finals);
    checkBounds(adds, reads);
    if (growOnly) {
      checkOrder(reads);
      findings.figure("worst-lag-ms", worstLagNanos(adds, reads) / 1_000_000);
    }
    findings.figure("sum", possible.acknowledged);
    findings.figure("adds", adds.size());
    findings.figure("uncertain-adds", possible.uncertain);
    findings.figure("final-reads", finals.size());
    return findings;
  }

  /** In the order of the answers. */
  private static List<Operation> answered(Stream<Operation> operations) {
    return operations
        .filter(Operation::isOk)
        .sorted(Comparator.comparingInt(Operation::completion))
        .toList();
  }

  /**
   * @param forMaelstrom the sums that Maelstrom accepts, in which refused adds may have happened
   */
  private void checkSum(
      List<Operation> adds,
      List<Operation> finals,
      Possible possible,
      Supplier<Possible> forMaelstrom) {
    for (Operation read : finals) {
      if (!possible.contains(value(read))) {
        String kind = value(read) < possible.lowest() ? "lost-add" : "wrong-sum";
        Operation first = adds.stream().filter(Operation::isOk).findFirst().orElse(read);
        findings.note(new Clue(kind, first, read, possible.acknowledged));
        findings.add(
            kind,
            forMaelstrom.get().contains(value(read)),
            () -> "%s, but the final sum is %s".formatted(read, possible));
      }
    }
  }

  /** After the last add, all nodes must agree on the sum, whichever it is. */
  private void checkAgreement(List<Operation> finals) {
    for (Operation read : finals) {
      Operation first = finals.get(0);
      if (value(read) != value(first)) {
        findings.add("diverged", () -> read + ", but another final read was " + first);
      }
    }
  }

  private void checkBounds(List<Operation> adds, List<Operation> reads) {
    long lowest = 0;
    long highest = 0;
    int begun = 0;
    for (Operation read : reads) {
      for (; begun < adds.size() && adds.get(begun).invocation() < read.completion(); begun++) {
        lowest += Math.min(0, delta(adds.get(begun)));
        highest += Math.max(0, delta(adds.get(begun)));
      }
      if (value(read) < lowest || value(read) > highest) {
        String words =
            ", but the adds begun until then sum to no less than %d and no more than %d"
                .formatted(lowest, highest);
        findings.add("never-added", () -> read + words);
      }
    }
  }

  private void checkOrder(List<Operation> reads) {
    Map<Integer, Operation> last = new HashMap<>();
    for (Operation read : reads) {
      Operation before = last.put(read.process(), read);
      if (before != null && value(read) < value(before)) {
        findings.add(
            new Clue("went-back", before, read, value(before)),
            () -> "%s, but it had read %d before: %s".formatted(read, value(before), before));
      }
    }
  }

  /**
   * The worst lag of the reads of a grow-only counter: from the first acknowledgement that brought
   * the acknowledged sum above the value read, to the begin of that read. A lower bound, since a
   * read may include adds that are not acknowledged yet.
   */
  private static long worstLagNanos(List<Operation> adds, List<Operation> reads) {
    NavigableMap<Long, Long> timesNanos = new TreeMap<>();
    long sum = 0;
    for (Operation add : answered(adds.stream())) {
      sum += delta(add);
      timesNanos.putIfAbsent(sum, add.completedAtNanos());
    }
    long worstNanos = 0;
    for (Operation read : reads) {
      Map.Entry<Long, Long> missing = timesNanos.higherEntry(value(read));
      if (missing != null) {
        worstNanos = Math.max(worstNanos, read.invokedAtNanos() - missing.getValue());
      }
    }
    return worstNanos;
  }

  private static long delta(Operation add) {
    return add.request(Add.class).delta();
  }

  private static long value(Operation read) {
    return read.result(ReadOk.class).value();
  }

  /**
   * The possible sums of adds.
   *
   * @param acknowledged the sum of the adds that happened
   * @param least the least possible sum of the uncertain adds
   * @param reachable has bit <i>i</i> set if some of the uncertain adds sum to {@code least + i}
   * @param uncertain the number of uncertain adds
   */
  private record Possible(long acknowledged, long least, BigInteger reachable, int uncertain) {
    /** An add that the core of the nodes need not know is uncertain, even if acknowledged. */
    static Possible after(List<Operation> adds, EndState endState) {
      long acknowledged = 0;
      long least = 0;
      int uncertain = 0;
      BigInteger reachable = BigInteger.ONE;
      for (Operation add : adds) {
        if (add.isOk() && (endState.atCore(add) || !endState.converged())) {
          acknowledged += delta(add);
        } else {
          // Leaving out a negative add raises the sum, as taking in a positive one does.
          reachable = reachable.or(reachable.shiftLeft((int) Math.abs(delta(add))));
          least += Math.min(0, delta(add));
          uncertain++;
        }
      }
      return new Possible(acknowledged, least, reachable, uncertain);
    }

    long lowest() {
      return acknowledged + least;
    }

    boolean contains(long sum) {
      long bit = sum - lowest();
      return bit >= 0 && bit < reachable.bitLength() && reachable.testBit((int) bit);
    }

    @Override
    public String toString() {
      return uncertain == 0
          ? String.valueOf(acknowledged)
          : "%d by the acknowledged adds, or %d to %d with the %d adds of unknown outcome"
              .formatted(acknowledged, lowest(), lowest() + reachable.bitLength() - 1, uncertain);
    }
  }
}
