package dev.glomers.explanation;

import dev.glomers.explanation.Explanation.CitedLine;
import dev.glomers.explanation.Explanation.Headline;
import dev.glomers.explanation.Explanation.Wait;
import dev.glomers.explanation.fact.Fact;
import dev.glomers.explanation.fact.Facts;
import dev.glomers.explanation.fact.StoreCall;
import dev.glomers.explanation.focus.Focus;
import dev.glomers.explanation.focus.ValuePath;
import dev.glomers.explanation.recording.RecordedMessage;
import dev.glomers.explanation.recording.RecordedRun;
import dev.glomers.explanation.recording.Transcript;
import dev.glomers.history.Anomaly;
import dev.glomers.history.Basis;
import dev.glomers.history.Evidence;
import dev.glomers.part.Figures;
import dev.glomers.part.Figures.Figure;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.network.Preemption;
import dev.glomers.simulation.search.NeededPreemption;
import dev.glomers.workload.AnomalyKind;
import dev.glomers.workload.Gravity;
import dev.glomers.workload.catalog.AnomalyKinds;
import dev.glomers.workload.evidence.ProtocolViolation;
import dev.glomers.workload.evidence.SourceLine;
import dev.glomers.workload.transaction.Cycle;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Explains why a run is invalid or exceeds a limit.
 *
 * <pre>{@code
 * Optional<Explanation> explanation = Explainer.explain(simulation, seed, part.limit());
 * }</pre>
 */
public final class Explainer {
  /** The {@linkplain Headline#kind kind} of a valid run that exceeds a performance limit. */
  static final String LIMIT = "limit";

  private static final int CONTEXT_LINES = 3;

  private static final Set<Fact.Kind> FACTS_OF_LOCAL_BUGS =
      Set.of(Fact.Kind.VALUE_RECEIVED, Fact.Kind.VALUE_NOT_SENT, Fact.Kind.UNANSWERED);

  private Explainer() {}

  /**
   * Runs a seed again with source lines and fields, and explains it. Returns empty if the run
   * passes.
   */
  public static Optional<Explanation> explain(Simulation simulation, long seed, Figures limits) {
    Transcript transcript = Transcript.withFields();
    Run run = simulation.withOrigins().run(seed, transcript);
    return explain(simulation, run, transcript, limits, shown -> {});
  }

  /**
   * Explains a finished run. Returns empty if the run is valid and within the limits.
   *
   * @param run a run that has kept its history
   * @param transcript the messages of that run
   */
  public static Optional<Explanation> explain(Run run, Transcript transcript, Figures limits) {
    return explain(/* simulation= */ null, run, transcript, limits, shown -> {});
  }

  /**
   * Does the same, and lets the caller add source lines and fields to the chosen messages.
   *
   * @param simulation repeats the run to learn whether its failure needs a fault or a preemption;
   *     may be null
   */
  public static Optional<Explanation> explain(
      @Nullable Simulation simulation,
      Run run,
      Transcript transcript,
      Figures limits,
      Consumer<List<RecordedMessage>> addDetails) {
    if (!run.valid()) {
      return Optional.of(explainAnomaly(simulation, new RecordedRun(run, transcript), addDetails));
    }
    List<String> exceeded = run.measured().overLimit(limits);
    return exceeded.isEmpty()
        ? Optional.empty()
        : Optional.of(
            explainLimits(exceeded, limits, new RecordedRun(run, transcript), addDetails));
  }

  /** Returns an explanation that has only an anomaly, because the run's messages are not known. */
  public static Explanation withoutMessages(Anomaly anomaly) {
    return withoutMessages(headlineOf(anomaly));
  }

  /** Does the same for the descriptions of the limits that a valid run has exceeded. */
  public static Explanation withoutMessages(List<String> exceededLimits) {
    return withoutMessages(headlineOf(exceededLimits, List.of()));
  }

  private static Explanation withoutMessages(Headline headline) {
    return new Explanation(
        headline,
        /* rows= */ List.of(),
        /* facts= */ List.of(),
        /* waits= */ List.of(),
        /* log= */ List.of(),
        /* source= */ List.of(),
        /* hint= */ "");
  }

  private static Headline headlineOf(List<String> exceededLimits, List<String> details) {
    return new Headline(
        LIMIT, /* isCause= */ false, String.join("; ", exceededLimits), details, /* rule= */ "");
  }

  private static Explanation explainAnomaly(
      @Nullable Simulation simulation,
      RecordedRun run,
      Consumer<List<RecordedMessage>> addDetails) {
    Anomaly anomaly = run.run().gravestAnomaly();
    AnomalyKind kind = AnomalyKinds.named(anomaly.kind());
    Focus focus = new Focus(run, kind.gravity(), anomaly.evidence());
    ValuePath path = new ValuePath(focus);
    List<StoreCall> storeCalls = StoreCall.among(focus.serverMessages());
    List<Fact> facts = Facts.findAll(focus, path, storeCalls);
    List<RecordedMessage> leads = new ArrayList<>();
    anomaly.evidence().messageIds().forEach(id -> run.message(id).ifPresent(leads::add));
    findTrigger(focus).ifPresent(leads::add);
    path.findErasure().ifPresent(erasure -> leads.addAll(erasure.exchange()));
    findLostRequest(focus).ifPresent(request -> leads.addAll(request.exchange()));
    StoreWork work = new StoreWork(focus, storeCalls);
    List<RecordedMessage> slice = Slice.select(focus, path, work, facts, leads);
    Optional<Preemption> preemption =
        simulation == null
            ? Optional.empty()
            : NeededPreemption.find(simulation, run.run(), run.transcript().preemptions());
    if (simulation != null
        && preemption.isEmpty()
        && !NeededFault.isShown(focus, slice)
        && NeededFault.passesWithoutFaults(simulation, run.run())) {
      slice = new NeededFault(focus).addTouchedExchange(slice);
    }
    addDetails.accept(slice);
    List<Row> rows = Timeline.rows(focus, slice, facts, preemption);
    Waits waits = new Waits(focus);
    List<Wait> blocked = waits.describe();
    List<Wait> blockedOrSilent =
        Stream.concat(blocked.stream(), waits.describeSilentHandlers(slice).stream()).toList();
    List<SourceLine> suspectLines = linesOfErrors(focus, facts);
    preemption
        .flatMap(needed -> needed.origin().stack().stream().findFirst())
        .ifPresent(line -> suspectLines.addAll(linesAround(line)));
    boolean needsLog = blocked.isEmpty() && preemption.isEmpty() && pointsToLocalState(facts);
    return new Explanation(
        headlineOf(anomaly),
        rows,
        facts,
        blockedOrSilent,
        needsLog ? LogQuote.of(focus) : List.of(),
        citedLines(suspectLines, blockedOrSilent, rows),
        Hints.choose(focus, path, kind, facts, waits));
  }

  private static Headline headlineOf(Anomaly anomaly) {
    Evidence evidence = anomaly.evidence();
    boolean isCause =
        AnomalyKinds.gravityOf(anomaly) == Gravity.BROKEN_PROTOCOL
            || evidence instanceof ProtocolViolation.Silenced;
    // The details of other anomalies only repeat their operations, which the rows show.
    boolean needsDetails = isCause || evidence instanceof Cycle || evidence.operations().isEmpty();
    return new Headline(
        anomaly.kind(),
        isCause,
        evidence.summary(),
        needsDetails ? evidence.details() : List.of(),
        anomaly.basis().map(Basis::describe).orElse(""));
  }

  /**
   * Finds the message that a node was probably handling when it crashed or broke the protocol: the
   * last one whose type and sender the node's own words quote, or else the last one that it
   * received.
   */
  private static Optional<RecordedMessage> findTrigger(Focus focus) {
    // A violation that concerns a reply to a client already shows that call.
    if (focus.violator().isEmpty()
        || focus.calls().stream().anyMatch(call -> call.reply().isPresent() || call.timedOut())) {
      return Optional.empty();
    }
    String words =
        focus.evidence() instanceof ProtocolViolation.Exited exited
            ? exited.stderr().headline()
            : "";
    Predicate<String> isQuoted = text -> words.contains('"' + text + '"');
    return focus.run().messages().stream()
        .filter(message -> message.dest().equals(focus.violator().get()))
        .filter(message -> message.hasArrived() && message.arrivedNanos() <= focus.endNanos())
        .max(
            Comparator.comparing((RecordedMessage message) -> isQuoted.test(message.type()))
                .thenComparing(message -> isQuoted.test(message.src()))
                .thenComparingLong(RecordedMessage::arrivedNanos)
                .thenComparingLong(RecordedMessage::id));
  }

  /** Finds the first request of a crashed node that a fault left unanswered, and so timed out. */
  private static Optional<RecordedMessage> findLostRequest(Focus focus) {
    if (!(focus.evidence() instanceof ProtocolViolation.Exited exit)) {
      return Optional.empty();
    }
    return focus.run().messages().stream()
        .filter(message -> message.src().equals(exit.node()) && message.isRequest())
        .filter(request -> request.exchange().stream().anyMatch(RecordedMessage::wasDropped))
        .findFirst();
  }

  /** Returns the lines at which the nodes threw exceptions or broke the protocol. */
  private static List<SourceLine> linesOfErrors(Focus focus, List<Fact> facts) {
    List<SourceLine> lines = new ArrayList<>();
    for (Fact fact : facts) {
      fact.quotation().forEach(frame -> SourceLine.ofJavaFrame(frame).ifPresent(lines::add));
    }
    if (focus.evidence() instanceof ProtocolViolation violation) {
      lines.addAll(violation.sourceLines());
      lines.addAll(focus.run().transcript().stackOfRejectedOutput(violation.node()));
    }
    return lines;
  }

  /** The two accesses of a race lie before and after the line that was interrupted. */
  private static List<SourceLine> linesAround(SourceLine line) {
    return IntStream.rangeClosed(-CONTEXT_LINES, CONTEXT_LINES)
        .mapToObj(offset -> new SourceLine(line.path(), line.number() + offset))
        .toList();
  }

  /**
   * Returns whether no fact finds fault with a message, so that only the node's log can say more.
   */
  private static boolean pointsToLocalState(List<Fact> facts) {
    return facts.stream().map(Fact::kind).allMatch(FACTS_OF_LOCAL_BUGS::contains);
  }

  private static List<CitedLine> citedLines(
      List<SourceLine> suspects, List<Wait> waits, List<Row> rows) {
    List<SourceLine> lines = new ArrayList<>(suspects);
    waits.forEach(wait -> lines.addAll(wait.stack()));
    rows.forEach(row -> lines.addAll(row.stack()));
    return lines.stream()
        .distinct()
        .sorted(Comparator.comparing(SourceLine::path).thenComparingInt(SourceLine::number))
        .map(line -> new CitedLine(line, ""))
        .toList();
  }

  /** Shows the commonest messages if there are too many, and else the path of the slowest value. */
  private static Explanation explainLimits(
      List<String> exceeded,
      Figures limits,
      RecordedRun run,
      Consumer<List<RecordedMessage>> addDetails) {
    boolean hasTooManyMessages =
        run.run().serverMessagesPerOperation()
            >= limits.find(Figure.MSGS_PER_OP).orElse(Double.MAX_VALUE);
    Optional<Evidence> slowest =
        run.run()
            .history()
            .flatMap(history -> history.slowestValue())
            .filter(unused -> !hasTooManyMessages);
    Focus focus = new Focus(run, Gravity.MISSING_DATA, slowest.orElse(new Evidence.Text("")));
    List<Fact> facts =
        hasTooManyMessages && run.transcript().isComplete() && !run.serverMessages().isEmpty()
            ? List.of(Facts.countMessagesByType(run))
            : List.of();
    StoreWork work = new StoreWork(focus, StoreCall.among(focus.serverMessages()));
    List<RecordedMessage> slice = Slice.select(focus, new ValuePath(focus), work, facts, List.of());
    addDetails.accept(slice);
    List<Row> rows = Timeline.rows(focus, slice, facts, Optional.empty());
    List<String> details = slowest.map(Evidence::summary).stream().toList();
    return new Explanation(
        headlineOf(exceeded, details),
        rows,
        facts,
        /* waits= */ List.of(),
        /* log= */ List.of(),
        citedLines(/* suspects= */ List.of(), /* waits= */ List.of(), rows),
        hasTooManyMessages ? Hints.TOO_MANY_MESSAGES : Hints.TOO_SLOW);
  }
}
