package dev.glomers.simulation.diagnosis.counter;

import dev.glomers.simulation.diagnosis.ClientCall;
import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.Numbers;
import dev.glomers.simulation.diagnosis.Remedies;
import dev.glomers.simulation.diagnosis.TracedMessage;
import dev.glomers.simulation.diagnosis.counter.CounterField.Entry;
import dev.glomers.simulation.diagnosis.delivery.TrafficRules;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * Finds the formula by which a counter's reads follow from the clients' adds, such as "only the
 * node's own adds". The messages between the nodes then tell in which handler the formula arises.
 */
final class SumFormulaRules {
  /** The fewest different values that a formula must predict for the reads of one node. */
  private static final int MIN_PREDICTED_VALUES = 3;

  /** The adds that had been sent to some nodes at one time. */
  private record Tally(long positive, long negative, long count, long lastDelta) {
    static final Tally EMPTY = new Tally(0, 0, 0, 0);

    Tally plus(long delta) {
      return new Tally(
          positive + Math.max(0, delta), negative + Math.max(0, -delta), count + 1, delta);
    }

    long sum() {
      return positive - negative;
    }
  }

  /** A read, with the adds that had been sent before it to its own node and to all nodes. */
  private record Sample(ClientCall read, Tally own, Tally all, long greatestShare) {
    long othersSum() {
      return all.sum() - own.sum();
    }

    /** Returns the sample as it looks to a node that has received nothing from its peers yet. */
    Sample withoutPeers() {
      return new Sample(read, own, own, own.sum());
    }
  }

  private record Formula(Mistake mistake, String claim, ToLongFunction<Sample> value) {
    boolean fits(Sample sample) {
      return value.applyAsLong(sample) == CounterHistory.valueOf(sample.read);
    }
  }

  private static final List<Formula> FORMULAS =
      List.of(
          new Formula(
              Mistake.PARTIAL_SUM,
              "Its reads return only the sum of the adds that clients sent to it.",
              sample -> sample.own.sum()),
          new Formula(
              Mistake.PARTIAL_SUM,
              "Its reads return the adds of the other nodes, but not its own.",
              Sample::othersSum),
          new Formula(
              Mistake.APPLIED_TWICE,
              "Its reads count its own adds twice.",
              sample -> sample.all.sum() + sample.own.sum()),
          new Formula(
              Mistake.APPLIED_TWICE,
              "Its reads count the adds of the other nodes twice.",
              sample -> sample.all.sum() + sample.othersSum()),
          new Formula(
              Mistake.PARTIAL_SUM,
              "Its reads return the greatest of the nodes' totals, and not their sum.",
              Sample::greatestShare),
          new Formula(
              Mistake.ADDS_NOT_STORED,
              "Its reads return the number of adds, and not the sum of their deltas.",
              sample -> sample.all.count),
          new Formula(
              Mistake.ADDS_NOT_STORED,
              "Its reads return the delta of the last add, and not the sum.",
              sample -> sample.all.lastDelta));

  private final CounterHistory history;
  private final List<CounterField> fields;
  private final ClientCall read;
  private final List<Sample> samples = new ArrayList<>();

  SumFormulaRules(CounterHistory history, List<CounterField> fields, ClientCall read) {
    this.history = history;
    this.fields = fields;
    this.read = read;
    Map<String, Tally> tallies = new HashMap<>();
    Tally all = Tally.EMPTY;
    for (ClientCall call : history.record().clientCalls()) {
      Tally own = tallies.getOrDefault(call.node(), Tally.EMPTY);
      if (call.hasType("add") && call.isOk()) {
        tallies.put(call.node(), own.plus(CounterHistory.deltaOf(call)));
        all = all.plus(CounterHistory.deltaOf(call));
      } else if (call.hasType("read") && call.isOk()) {
        long greatest = tallies.values().stream().mapToLong(Tally::sum).max().orElse(0);
        samples.add(new Sample(call, own, all, greatest));
      }
    }
  }

  Optional<Finding> find() {
    return findFormula()
        .map(formula -> locate(Finding.of(formula.mistake, formula.claim).citing(read.reply())))
        .or(this::findOnlyZeros);
  }

  /** Returns the sentence that states the formula, if one fits. */
  Optional<String> findClaim() {
    return findFormula().map(Formula::claim);
  }

  private Optional<Formula> findFormula() {
    List<Formula> formulas = new ArrayList<>(history.onlyGrows() ? List.of() : signFormulas());
    formulas.addAll(FORMULAS);
    return formulas.stream().filter(this::explainsReads).findFirst();
  }

  /** Returns the ways of miscounting the negative adds of the node itself and of the others. */
  private List<Formula> signFormulas() {
    boolean knowsOnlyOwnAdds =
        history.record().storeCalls().isEmpty()
            && history.record().peerMessages().stream()
                .noneMatch(
                    message ->
                        message.dest().equals(read.node())
                            && message.arrivedNanos() <= read.endNanos());
    List<String> treatments =
        List.of("subtract %s", "leave out %s", "count %s as if they were positive");
    List<Formula> formulas = new ArrayList<>();
    // Each pair holds the signs with which own and other negative adds count. The simplest are
    // first.
    int[][] pairs = {{0, 0}, {1, 1}, {-1, 0}, {-1, 1}, {0, -1}, {1, -1}, {1, 0}, {0, 1}};
    for (int[] signs : pairs) {
      String own = treatments.get(signs[0] + 1);
      String others = treatments.get(signs[1] + 1);
      String claim =
          own.equals(others)
              ? own.formatted(knowsOnlyOwnAdds ? "its own negative adds" : "negative adds")
              : own.formatted("its own negative adds")
                  + ", and "
                  + others.formatted("those of the other nodes");
      formulas.add(
          new Formula(
              Mistake.NEGATIVE_ADDS_MISCOUNTED,
              "Its reads " + claim + ".",
              sample ->
                  sample.all.positive
                      + signs[0] * sample.own.negative
                      + signs[1] * (sample.all.negative - sample.own.negative)));
    }
    return formulas;
  }

  /** Returns whether a formula fits the wrong read, and too many other reads for chance. */
  private boolean explainsReads(Formula formula) {
    List<Sample> finals = samples.stream().filter(sample -> sample.read.isFinal()).toList();
    if (read.isFinal() && finals.stream().allMatch(formula::fits) && countValues(finals) > 1) {
      return true;
    }
    List<Sample> earlier =
        samples.stream()
            .filter(sample -> sample.read.node().equals(read.node()))
            .filter(sample -> sample.read.request().id() <= read.request().id())
            .toList();
    // Before the end, a read need not include the adds of other nodes.
    List<Sample> fitting =
        earlier.stream()
            .filter(
                sample ->
                    formula.fits(sample)
                        || (!sample.read.isFinal() && formula.fits(sample.withoutPeers())))
            .toList();
    Sample wrong = earlier.get(earlier.size() - 1);
    boolean mayJustLag =
        !read.isFinal()
            && (CounterHistory.valueOf(read) == wrong.own.sum()
                || formula.mistake == Mistake.PARTIAL_SUM);
    return fitting.contains(wrong)
        && !mayJustLag
        && countValues(fitting) >= MIN_PREDICTED_VALUES
        && 3 * fitting.size() >= 2 * earlier.size();
  }

  private static long countValues(List<Sample> samples) {
    return samples.stream().map(sample -> CounterHistory.valueOf(sample.read)).distinct().count();
  }

  /** Adds what the messages between the nodes reveal about the step that goes wrong. */
  private Finding locate(Finding finding) {
    if (finding.mistake() == Mistake.NEGATIVE_ADDS_MISCOUNTED) {
      return finding.withRemedy(
          "Keep each node's increments and decrements in two totals, send and merge both, and"
              + " subtract once.");
    }
    for (CounterField field : fields) {
      if (field.isMap() && hasAllShares(field, entry -> entry.message().src())) {
        return finding
            .and("Its own %s messages hold the right total of every node.".formatted(field.type()))
            .withRemedy(
                "Adding and merging work. Look at how the read handler adds up the totals.");
      }
    }
    for (CounterField field : fields) {
      if (hasAllShares(field, entry -> entry.message().hasArrived() ? entry.message().dest() : "")
          || receivedAllDeltas(field)) {
        return finding
            .and("It had received the adds of all other nodes, in %s.".formatted(field))
            .withRemedy(
                ("Sending works. Check that the handler of %s decodes that field and stores it"
                        + " under the right node, and that a read adds up each total once.")
                    .formatted(field.type()))
            .citing(
                field.entriesThatReached(read).stream()
                    .reduce((earlier, later) -> later)
                    .map(Entry::message)
                    .stream()
                    .toList());
      }
    }
    List<TracedMessage> peerMessages = history.record().peerMessages();
    if (!peerMessages.isEmpty()
        && peerMessages.stream().noneMatch(SumFormulaRules::carriesNumber)) {
      return finding
          .and("No message between the nodes carries a number other than 0.")
          .withRemedy(
              "Look at how the sender builds its message. Go's JSON encoder omits the fields of a"
                  + " struct whose names begin with a lowercase letter.")
          .citing(
              peerMessages.stream()
                  .filter(message -> !message.isReply())
                  .reduce((earlier, later) -> later)
                  .stream()
                  .toList());
    }
    return finding
        .withRemedy(
            "A read must count the delta of each add at each node once. Check what the add handler"
                + " stores and sends, and what a read adds up.")
        .withDetails(TrafficRules.countByType(history.record().serverMessages()));
  }

  /** Returns whether the final totals of all other nodes went through the reading node. */
  private boolean hasAllShares(CounterField field, Function<Entry, String> nodeOf) {
    Set<String> complete = new HashSet<>(List.of(read.node()));
    field.entries().stream()
        .filter(entry -> nodeOf.apply(entry).equals(read.node()))
        .filter(entry -> entry.number() == history.shareOf(entry.owner()))
        .forEach(entry -> complete.add(entry.owner()));
    return field.holdsShares(history) && complete.containsAll(history.record().nodes());
  }

  private boolean receivedAllDeltas(CounterField field) {
    return field.holdsDeltas(history)
        && history.shareOf(read.node()) + CounterField.sumOf(field.entriesThatReached(read))
            == history.acknowledgedSumBefore(read);
  }

  private static boolean carriesNumber(TracedMessage message) {
    List<Integer> numbers = new ArrayList<>();
    Numbers.visit(message, (path, number) -> numbers.add(number));
    return numbers.stream().anyMatch(number -> number != 0);
  }

  /** Finds that every read of the node returned 0. */
  private Optional<Finding> findOnlyZeros() {
    List<ClientCall> nonzero =
        samples.stream()
            .map(Sample::read)
            .filter(other -> CounterHistory.valueOf(other) != 0)
            .toList();
    if (!read.isFinal() || nonzero.stream().anyMatch(other -> other.node().equals(read.node()))) {
      return Optional.empty();
    }
    if (nonzero.isEmpty()) {
      Finding finding =
          Finding.of(Mistake.ADDS_NOT_STORED, "All %d reads returned 0.".formatted(samples.size()))
              .citing(read.reply());
      return Optional.of(
          fields.stream().anyMatch(field -> field.holdsShares(history))
              ? locate(finding)
              : finding.withRemedy(
                  "Check that the add handler reads the field delta, and that it changes the same"
                      + " variable that a read returns, and not a copy. "
                      + Remedies.DECODE));
    }
    boolean receivedNothing =
        fields.stream().allMatch(field -> field.entriesThatReached(read).isEmpty());
    return nonzero.stream()
        .filter(other -> other.isFinal() && receivedNothing && history.shareOf(read.node()) != 0)
        .limit(history.record().nodes().size())
        .filter(other -> history.deficitOf(other) == 0)
        .findFirst()
        .map(
            right ->
                Finding.of(
                        Mistake.PARTIAL_SUM,
                        ("%s has the right sum, but no message ever brought a number to"
                                + " %s, whose reads all returned 0.")
                            .formatted(right.node(), read.node()))
                    .withRemedy(
                        "A node that passes its adds on to a leader must pass on its reads too.")
                    .citing(right.reply(), read.reply()));
  }
}
