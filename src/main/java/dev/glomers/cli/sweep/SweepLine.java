package dev.glomers.cli.sweep;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import dev.glomers.part.BuildVersion;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.workload.Anomaly;
import dev.glomers.simulation.workload.Latency;
import dev.glomers.simulation.workload.MaelstromVerdict;
import dev.glomers.simulation.workload.SkippedCheck;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** A run as one line of JSON, for programs: exact figures, all anomalies. */
@RegisterForReflection
public record SweepLine(
    String test,
    long seed,
    boolean valid,
    boolean official,
    List<String> overLimit,
    int operations,
    long messages,
    long serverMessages,
    double msgsPerOp,
    double allMsgsPerOp,
    double availability,
    @JsonSetter(nulls = Nulls.SET) @Nullable Latency latencyNs,
    Map<String, Number> figures,
    Map<String, Long> faults,
    SortedMap<String, Boolean> situations,
    List<StoredAnomaly> anomalies,
    boolean maelstromPredictable,
    List<String> maelstromObjections,
    List<String> unchecked,
    List<String> log,
    String replay,
    String version,
    String shard,
    long seeds,
    List<String> tests) {
  /** Without these, a verdict would be a guess. A field that is added must not be among them. */
  private static final List<String> REQUIRED =
      List.of("test", "seed", "official", "operations", "server_messages", "anomalies", "replay");

  public static SweepLine of(Sweep sweep, Run run) {
    return of(sweep, run, Shard.WHOLE, 0, List.of());
  }

  /**
   * Describes a run of one shard of a sweep. Every line repeats the plan of the whole sweep, so
   * that {@code merge} can tell from any one line which results are missing.
   *
   * @param seeds the number of seeds of each test in all shards together, or 0 if it is open
   * @param tests the names of all tests of the sweep
   */
  public static SweepLine of(Sweep sweep, Run run, Shard shard, long seeds, List<String> tests) {
    return new SweepLine(
        sweep.testCase().name(),
        run.seed(),
        run.valid(),
        sweep.official(),
        sweep.overLimit(run.measured()),
        run.operations(),
        run.messages(),
        run.serverMessages(),
        run.serverMessagesPerOperation(),
        run.messagesPerOperation(),
        run.availability(),
        run.latency().orElse(null),
        run.figures(),
        run.effects(),
        run.situations(),
        run.anomalies().stream().map(StoredAnomaly::of).toList(),
        run.maelstrom().predictable(),
        run.maelstrom().objections(),
        run.unchecked(),
        run.log(),
        sweep.replay(run.seed()),
        BuildVersion.text(),
        shard.toString(),
        seeds,
        tests);
  }

  public static SweepLine read(String line) {
    try {
      JsonNode json =
          StoredJson.MAPPER.reader(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).readTree(line);
      return StoredJson.bind(json, SweepLine.class, 1, REQUIRED);
    } catch (JsonProcessingException e) {
      throw new UserError("not a run: " + StoredJson.why(e));
    }
  }

  public Run run() {
    return new Run(
        seed,
        anomalies.stream().map(StoredAnomaly::toAnomaly).toList(),
        unchecked.stream().map(SkippedCheck::ofDescription).toList(),
        figures,
        Optional.ofNullable(latencyNs),
        operations,
        messages,
        serverMessages,
        availability,
        faults,
        situations,
        log,
        Optional.empty(),
        Optional.empty(),
        new MaelstromVerdict(maelstromPredictable, maelstromObjections));
  }

  /** An anomaly as a sweep line stores it: with its description instead of its evidence. */
  @RegisterForReflection
  public record StoredAnomaly(String kind, String words, boolean beyondMaelstrom) {
    static StoredAnomaly of(Anomaly anomaly) {
      return new StoredAnomaly(anomaly.kind(), anomaly.words(), anomaly.beyondMaelstrom());
    }

    Anomaly toAnomaly() {
      return new Anomaly(kind, words, beyondMaelstrom);
    }
  }

  @Override
  public String toString() {
    return StoredJson.MAPPER.valueToTree(this).toString();
  }
}
