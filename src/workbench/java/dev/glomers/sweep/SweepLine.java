package dev.glomers.sweep;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import dev.glomers.history.Anomaly;
import dev.glomers.history.Latency;
import dev.glomers.history.MaelstromVerdict;
import dev.glomers.simulation.Run;
import dev.glomers.spec.ReplayCommand;
import dev.glomers.spec.SavedModule;
import dev.glomers.spec.StoredJson;
import dev.glomers.spec.TestCase;
import dev.glomers.spec.TestSpec;
import dev.glomers.support.error.UserError;
import dev.glomers.support.installation.BuildVersion;
import dev.glomers.workload.catalog.AnomalyKinds;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * The result of one run as a line of JSON, which {@code --json} prints and {@code glomers merge}
 * reads. Unlike the table of results, it has exact measurements and all anomalies. The JSON field
 * names are a published format.
 *
 * @param test the {@linkplain TestCase#name name} of the test
 * @param valid whether the run had no anomaly
 * @param official whether the test was the unchanged official test, so that its limits applied
 * @param overLimit a description of each measurement that exceeded its official limit
 * @param serverMessages the number of messages that were neither from nor to a client
 * @param msgsPerOp the number of server messages per operation
 * @param allMsgsPerOp the number of all messages per operation
 * @param availability the fraction of operations that succeeded
 * @param latencyNs the latency quantiles in nanoseconds, or null if nothing was measured
 * @param figures the counts and measurements of the workload's checker
 * @param faults how often each fault started, and counts of its effects
 * @param coveragePoints for each coverage point that the nodes declare, whether the run reached it
 * @param maelstromPredictable whether it is known which verdict Maelstrom would give this run
 * @param maelstromObjections the reasons, other than anomalies, why Maelstrom would reject this run
 * @param skippedChecks a description of each check that could not be made
 * @param log the lines that the nodes logged
 * @param replayCommand the shell command that reproduces this run
 * @param version the version of the program that made this run
 * @param shard the shard that made this run, as {@code i/n}; empty in lines of the first release
 * @param plannedSeeds the number of seeds for each test in all shards together, or 0 if the sweep
 *     had no fixed number
 * @param plannedTests the names of all tests of the command that made this run
 * @param moduleSha256 the hash of the WebAssembly module that the nodes ran, or else empty
 */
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
    @JsonProperty("situations") SortedMap<String, Boolean> coveragePoints,
    List<Anomaly> anomalies,
    boolean maelstromPredictable,
    List<String> maelstromObjections,
    @JsonProperty("unchecked") List<String> skippedChecks,
    List<String> log,
    @JsonProperty("replay") String replayCommand,
    String version,
    String shard,
    @JsonProperty("seeds") long plannedSeeds,
    @JsonProperty("tests") List<String> plannedTests,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) String moduleSha256) {
  private static final int FORMAT = 1;

  /**
   * The fields without which a line has no verdict. Never add a new field to this list, because
   * lines of earlier versions would lack it.
   */
  private static final List<String> REQUIRED_FIELDS =
      List.of("test", "seed", "official", "operations", "server_messages", "anomalies", "replay");

  /** Describes a run that is not part of a sharded sweep. */
  public static SweepLine of(Sweep sweep, Run run) {
    return of(sweep, run, SweepPlan.SINGLE_RUN, List.of(), Optional.empty());
  }

  /**
   * Describes a run of one shard of a sweep. Every line repeats the plan of the whole sweep, so
   * that {@code merge} can detect missing results from any single line.
   */
  public static SweepLine of(
      Sweep sweep,
      Run run,
      SweepPlan plan,
      List<TestCase> plannedTests,
      Optional<SavedModule> module) {
    return new SweepLine(
        sweep.testCase().name(),
        run.seed(),
        run.valid(),
        sweep.isOfficial(),
        sweep.exceededLimits(run.measured()),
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
        run.anomalies(),
        run.maelstrom().predictable(),
        run.maelstrom().objections(),
        run.unchecked(),
        run.log(),
        sweep.testCase().replayCommand(run.seed()),
        BuildVersion.text(),
        plan.shard().toString(),
        Objects.requireNonNullElse(plan.seedCount(), 0L),
        plannedTests.stream().map(TestCase::name).toList(),
        module.map(SavedModule::sha256).orElse(""));
  }

  /**
   * Parses a line that this or an earlier version wrote.
   *
   * @throws UserError if the line is malformed or has a newer format
   */
  public static SweepLine parse(String line) {
    try {
      JsonNode json =
          StoredJson.MAPPER.reader(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).readTree(line);
      return StoredJson.toRecord(json, SweepLine.class, FORMAT, REQUIRED_FIELDS);
    } catch (JsonProcessingException e) {
      throw new UserError("not a valid result line: " + StoredJson.describe(e));
    }
  }

  /**
   * Returns the test that made this run, which a line records in its replay command.
   *
   * @throws UserError if that command does not describe the run of this line's seed
   */
  public TestSpec toSpec() {
    TestSpec spec = ReplayCommand.parse(replayCommand);
    UserError.throwUnless(
        spec.seed().equals(OptionalLong.of(seed)),
        "the replay command lacks --seed " + seed + ": " + replayCommand);
    return spec;
  }

  /**
   * Rebuilds the run's result, without its history and without the evidence of its anomalies.
   *
   * @param workload the workload of the line's test, which determines the bases of the anomalies
   */
  public Run toRun(String workload) {
    return new Run(
        seed,
        anomalies.stream().map(stored -> AnomalyKinds.withBasis(workload, stored)).toList(),
        skippedChecks.stream().map(StoredSkippedChecks::parse).toList(),
        figures,
        Optional.ofNullable(latencyNs),
        operations,
        messages,
        serverMessages,
        availability,
        faults,
        coveragePoints,
        log,
        Optional.empty(),
        Optional.empty(),
        new MaelstromVerdict(maelstromPredictable, maelstromObjections));
  }

  /** Returns this result as one line of JSON. */
  public String toJson() {
    return StoredJson.MAPPER.valueToTree(this).toString();
  }
}
