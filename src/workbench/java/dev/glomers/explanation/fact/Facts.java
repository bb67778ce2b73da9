package dev.glomers.explanation.fact;

import dev.glomers.explanation.focus.Focus;
import dev.glomers.explanation.focus.ValuePath;
import dev.glomers.explanation.recording.RecordedRun;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Finds the facts that hold around an anomaly. */
public final class Facts {
  private Facts() {}

  /**
   * Returns all facts that hold, in the order of their {@linkplain Fact.Kind kinds}. No fact about
   * the nodes concerns a failure that the test's own pause explains.
   */
  public static List<Fact> findAll(Focus focus, ValuePath path, List<StoreCall> storeCalls) {
    if (focus.isReplyDelayedByPause()) {
      return List.of();
    }
    return Stream.of(
            new ReplyFacts(focus).findAll(),
            new StoreFacts(focus, path, storeCalls).findAll(),
            new ValueFacts(focus, path).findAll(),
            new TrafficFacts(focus).findAll())
        .flatMap(found -> found)
        .sorted(Comparator.comparing(Fact::kind))
        .toList();
  }

  /** Returns the fact that explains a run with too many messages: their numbers by type. */
  public static Fact countMessagesByType(RecordedRun run) {
    return TrafficFacts.countByType(run);
  }
}
