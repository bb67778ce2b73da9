package dev.glomers.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What released versions wrote opens, and gives the answers that it gave then. */
class ReleasedFilesIT {
  private static final Path RELEASED = Path.of("src/test/resources/released").toAbsolutePath();
  private static final Path FIRST = RELEASED.resolve("bb1b943");

  @TempDir Path directory;
  private final List<Process> started = new ArrayList<>();

  @AfterEach
  void stop() {
    started.forEach(process -> process.destroyForcibly().onExit().join());
  }

  @ParameterizedTest
  @CsvSource({
    "3b, bb1b943/journals/3b-broadcast",
    "4, bb1b943/journals/4-g-counter",
    "5c, bb1b943/journals/5c-kafka",
    "5c, bb1b943/journals/5c-cluster",
    "6c, bb1b943/journals/6c-txn",
    "g-set, bb1b943/journals/g-set",
    "pn-counter, bb1b943/journals/pn-counter",
    "lin-kv, bb1b943/journals/lin-kv",
    "lin-kv, bb1b943/journals/lin-kv-snapshot",
    "txn-list-append, bb1b943/journals/txn-list-append",
    "5c, journal-3",
  })
  void aJournal(String part, String name) throws IOException {
    Path sample = RELEASED.resolve(name);
    Files.copy(sample.resolve("n0.journal"), directory.resolve("n0.journal"));
    Process node =
        start(
            Map.of("GLOMERS_DURABILITY", "disk", "GLOMERS_DATA_DIR", "" + directory),
            "node " + part);
    Writer in = node.outputWriter(UTF_8);
    BufferedReader out = node.inputReader(UTF_8);
    List<String> replies = new ArrayList<>();
    for (String request : Files.readAllLines(sample.resolve("read.jsonl"))) {
      in.append(request).append('\n').flush();
      out.lines().filter(line -> line.contains("\"dest\":\"c")).findFirst().ifPresent(replies::add);
    }
    assertThat(replies).isEqualTo(Files.readAllLines(sample.resolve("expected.jsonl")));
  }

  @ParameterizedTest
  @CsvSource({
    "simulate --replay, bb1b943/failure.json, 1",
    "simulate --replay, bb1b943/failure-properties.json, 1",
    "merge, bb1b943/sweep.jsonl, 0",
    "merge, bb1b943/sweep-failed.jsonl, 1",
    "simulate --replay, e6fdca0/failure.json, 1",
    "merge, e6fdca0/sweep.jsonl, 0",
  })
  void aResult(String command, String file, int status) throws Exception {
    Files.copy(RELEASED.resolve(file), directory.resolve("sample"));
    Process process = start(Map.of(), command + " sample");
    assertThat(process.inputReader(UTF_8).lines().toList())
        .isEqualTo(Files.readAllLines(RELEASED.resolve(file.replaceAll("\\..*", "-expected.txt"))));
    assertThat(process.waitFor()).isEqualTo(status);
  }

  @Test
  void aSweepLineNamesItsShardAndTheNumberOfSeeds() throws Exception {
    String glomers = Path.of("target/glomers").toAbsolutePath().toString();
    String sample = RELEASED.resolve("e6fdca0/sweep.jsonl").toString();
    assertThat(new Shell(directory, Map.of()).pipe("", glomers, "merge", sample).err())
        .contains("2 of 4 seeds are missing", "--shard 0/2");
  }

  @ParameterizedTest
  @CsvSource({"bb1b943", "e6fdca0"})
  void anAddress(String version) throws IOException {
    String address = Files.readString(RELEASED.resolve(version + "/watch-address.txt")).strip();
    BufferedReader out = start(Map.of(), "watch " + address).inputReader(UTF_8);
    assertThat(out.lines().filter(line -> line.contains("#")).findFirst().orElseThrow())
        .contains(address.substring(address.indexOf('#')));
  }

  /** Only other programs read these two. */
  @Test
  void aTraceAndAHistoryAreWrittenAsTheyWere() throws Exception {
    String test = "simulate 3b --seed 1 --time-limit 1 --rate 5 --node-count 3";
    assertThat(start(Map.of(), test + " --trace trace.jsonl --history history.edn").waitFor())
        .isZero();
    for (String file : List.of("trace.jsonl", "history.edn")) {
      assertThat(directory.resolve(file)).hasSameTextualContentAs(FIRST.resolve(file));
    }
  }

  private Process start(Map<String, String> variables, String words) throws IOException {
    ProcessBuilder command = new ProcessBuilder(words.split(" ")).directory(directory.toFile());
    command.command().add(0, Path.of("target/glomers").toAbsolutePath().toString());
    command.environment().putAll(variables);
    Process process = command.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    started.add(process);
    return process;
  }
}
