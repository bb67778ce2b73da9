package dev.glomers.simulation.network;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/**
 * An interruption of a node's thread or goroutine, during which other threads of that node ran.
 *
 * @param timeNanos the end of the step, at which its messages are sent
 * @param origin the message that the interrupted thread was handling, and the interrupted lines
 * @param overtakerIds the IDs of the messages that the other threads were handling, as far as these
 *     are known, in the order in which the threads ran
 */
public record Preemption(long timeNanos, String node, Origin origin, List<Long> overtakerIds) {
  private static final int MAX_SHOWN = 6;

  /**
   * Returns a few of the preemptions that have the highest rank, unless that rank is 0. If there
   * are too many, the last preemption at each source line is preferred, so that repeated lines do
   * not crowd out the line of a race. Apart from that, later preemptions are preferred.
   */
  public static List<Preemption> mostRelevant(
      List<Preemption> all, ToIntFunction<Preemption> rank) {
    int highest = Math.max(1, all.stream().mapToInt(rank).max().orElse(0));
    List<Preemption> best = all.stream().filter(each -> rank.applyAsInt(each) == highest).toList();
    List<?> stacks = best.stream().map(each -> each.origin.stack()).toList();
    // The stable sort ensures that a preemption is skipped first if its lines recur later.
    return IntStream.range(0, best.size())
        .boxed()
        .sorted(Comparator.comparing(index -> stacks.lastIndexOf(stacks.get(index)) == index))
        .skip(Math.max(0, best.size() - MAX_SHOWN))
        .sorted()
        .map(best::get)
        .toList();
  }

  /**
   * Returns a text such as {@code n0 preempts c3's send and runs c4's poll}. The text names the
   * first preferred overtaker, or else the last overtaker, which may have crashed the node.
   *
   * @param names returns the name of the message with an ID, if there is such a message
   */
  public String describe(LongFunction<Optional<String>> names, LongPredicate isPreferred) {
    Optional<String> overtaker =
        overtakerIds.stream()
            .reduce((earlier, later) -> isPreferred.test(earlier) ? earlier : later)
            .flatMap(names::apply);
    return "%s preempts %s and runs %s"
        .formatted(
            node,
            names.apply(origin.causeId()).orElse("a thread"),
            overtaker.orElse("another thread"));
  }

  /** Returns whether this preemption happened in the step of a node that ended at a time. */
  public boolean isAt(String node, long timeNanos) {
    return this.node.equals(node) && this.timeNanos == timeNanos;
  }
}
