package dev.glomers.session.maelstrom;

import dev.glomers.simulation.fault.FaultEffects;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The faults of one Maelstrom test, which only its log mentions. */
final class InjectedFaults {
  /** Matches the result of a fault's start, which is a map with an entry for each chosen node. */
  private static final Pattern START =
      Pattern.compile(":nemesis\\s+:info\\s+:(?:start-)?(kill|pause|partition)\\s[^{]*(\\{.*)");

  /** The counts by the simulator's keys, such as {@code kill: started} and {@code kill: killed}. */
  private final Map<String, Long> counts = new TreeMap<>();

  /** Takes note of the next line of the log. */
  void add(String line) {
    Matcher start = START.matcher(line);
    if (start.find()) {
      counts.merge(start.group(1) + ": started", 1L, Long::sum);
      count("kill: killed", ":killed", start.group(2));
      count("pause: paused", ":paused", start.group(2));
      // A partition maps each node to the set of the nodes that cannot reach it.
      count("partition: cut links", "\"(}| (?![#:]))", start.group(2));
    }
  }

  private void count(String effect, String regex, String result) {
    Pattern.compile(regex)
        .matcher(result)
        .results()
        .forEach(unused -> counts.merge(effect, 1L, Long::sum));
  }

  /**
   * Combines the faults with Maelstrom's counts of the messages between servers. Those counts do
   * not say which of several faults has dropped a message.
   */
  FaultEffects effects(long sentCount, long receivedCount) {
    Map<String, Long> effects = new TreeMap<>(counts);
    List<String> causes =
        Stream.of("kill: killed", "pause: paused", "partition: cut links")
            .filter(counts::containsKey)
            .map(effect -> effect.substring(0, effect.indexOf(':')))
            .toList();
    if (sentCount > receivedCount && !causes.isEmpty()) {
      String cause = causes.size() == 1 ? causes.get(0) : "together";
      effects.put(cause + ": dropped", sentCount - receivedCount);
    }
    if (sentCount > 0 && causes.equals(List.of("partition"))) {
      // The nodes communicate, so a partition has had an effect only if it has dropped a message.
      effects.remove("partition: cut links");
    }
    return new FaultEffects().add(effects);
  }
}
