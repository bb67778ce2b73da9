package dev.glomers.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.glomers.Requires;
import dev.glomers.Suite;
import dev.glomers.Tool;
import dev.glomers.cli.Shell.Result;
import dev.glomers.support.text.Secrets;
import dev.glomers.support.text.ShellWords;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that a printed command, a saved failure and a link repeat their run in another terminal,
 * which has none of the original's variables and files, or that they say what they lack.
 */
@Tag("long")
class RepeatedRunIT {
  private static final String PART = "3b-broadcast";
  private static final String PART_FILE = "application-" + PART + ".properties";

  /** Without time to recover, a run fails whenever gossip is delayed. */
  private static final String FAILING_TEST = PART + " --recovery 0";

  private static final String SECRET = "madeUpSecret4711";

  /** This node gives a wrong answer if the variable that its argument names is set. */
  private static final String ECHO_NODE =
      """
      package main

      import (
        "encoding/json"
        "os"
      )

      func main() {
        for input := json.NewDecoder(os.Stdin); ; {
          var in struct {
            Src, Dest string
            Body      map[string]any
          }
          if input.Decode(&in) != nil {
            return
          }
          body := map[string]any{
            "type": in.Body["type"].(string) + "_ok", "in_reply_to": in.Body["msg_id"]}
          if os.Getenv(os.Args[1]) == "" {
            body["echo"] = in.Body["echo"]
          } else {
            body["echo"] = "wrong"
          }
          reply := map[string]any{"src": in.Dest, "dest": in.Src, "body": body}
          json.NewEncoder(os.Stdout).Encode(reply)
        }
      }
      """;

  /** The sources of a property that the manual lists. */
  private enum Source {
    OPTION,
    JVM_OPTION,
    VARIABLE,
    VARIABLE_IN_EXPRESSION,
    ENV_FILE,
    WORKING_DIRECTORY,
    PROFILE,
    SHARED_FILE_OF_PARTS,
    FILE_OF_PART
  }

  @TempDir Path directory;

  static List<Long> seeds() {
    return Suite.sample(1, LongStream.rangeClosed(1, 10).boxed().toList());
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void commandSavedFailureAndLinkRepeatARunWithSettingsFromEverySource(long seed) throws Exception {
    Terminal original = drawSettings(new Random(seed));
    Terminal other = new Terminal("other");
    String test = FAILING_TEST + " --seed " + seed;

    Result whole = original.run("glomers simulate " + test + " --json --trace trace.jsonl");
    assertThat(whole.status()).as(whole.err()).isOne();
    String command = new ObjectMapper().readTree(whole.out()).path("replay").asText();
    Result repeated = other.run(command + " --trace trace.jsonl");
    assertThat(repeated.status()).as(command + "\n" + repeated.err()).isOne();
    assertThat(other.read("trace.jsonl")).as(command).isEqualTo(original.read("trace.jsonl"));

    original.write("sweep.jsonl", whole.out());
    String merged =
        commandAfter("to reproduce:", other.run("glomers merge ../original/sweep.jsonl"));
    other.run(merged + " --trace merged.jsonl");
    assertThat(other.read("merged.jsonl")).as(merged).isEqualTo(original.read("trace.jsonl"));

    original.run("glomers simulate " + test + " --save ../failure.json");
    String replay = "glomers simulate --replay ../failure.json --trace replay.jsonl";
    assertThat(original.run(replay).status()).isOne();
    assertThat(other.run(replay).status()).isOne();
    assertThat(other.read("replay.jsonl")).isEqualTo(original.read("replay.jsonl"));

    Page page = original.watch(test);
    assertThat(other.watch(page.link()).events()).as(page.link()).isEqualTo(page.events());
  }

  /** Gives each source one property that changes the run. */
  private Terminal drawSettings(Random random) throws IOException {
    List<String> settings =
        new ArrayList<>(
            List.of(
                "glomers.gossip.interval=" + (500 + random.nextInt(500)) + "ms",
                "glomers.gossip.ack-delay=" + (10 + random.nextInt(90)) + "ms",
                "glomers.durability=disk",
                "glomers.part.node-count=" + (3 + random.nextInt(2)),
                "glomers.part.time-limit=" + (2 + random.nextInt(2)),
                "glomers.part.rate=" + (20 + random.nextInt(10)),
                "glomers.part.latency=" + (20 + random.nextInt(30)),
                "glomers.part.latency-dist=uniform",
                "glomers.part.concurrency=" + (6 + random.nextInt(3))));
    Collections.shuffle(settings, random);
    Terminal terminal = new Terminal("original");
    terminal.write("parts/" + PART_FILE, "glomers.challenge=broadcast");
    terminal.write("parts/" + PART_FILE, "glomers.part.workload=broadcast");
    // A line of .env finds a test option with a hyphen only if another source has that name.
    for (String option : List.of("node-count=5", "time-limit=20", "latency-dist=constant")) {
      terminal.write("parts/application.properties", "glomers.part." + option);
    }
    if (random.nextBoolean()) {
      terminal.variables.put("GLOMERS_PARTS", "parts");
    } else {
      terminal.options.add("--parts=parts");
    }
    for (Source source : Source.values()) {
      // A native executable reads no options of the JVM.
      boolean isMissing = source == Source.JVM_OPTION && Shell.isNative();
      terminal.set(isMissing ? Source.OPTION : source, settings.remove(0));
    }
    return terminal;
  }

  @Test
  void commandsNameTheDirectoryThatDefinesTheirPart() throws Exception {
    Terminal original = new Terminal("original");
    original.write(
        "parts/application-7-mine.properties", Files.readString(Path.of("config", PART_FILE)));
    original.variables.put("GLOMERS_PARTS", "parts");
    original.variables.put("GLOMERS_GOSSIP_INTERVAL", "2s");
    Terminal other = new Terminal("other");

    Result failed =
        original.run("glomers simulate 7-mine --recovery 0 --time-limit 2 --save ../f.json");

    assertThat(other.run(commandAfter("to reproduce:", failed)).status()).isOne();
    assertRefused(other.run("glomers simulate --replay ../f.json"), "--parts");
  }

  @Test
  void commandThatRefersToAMissingVariableIsRefused() throws Exception {
    Result result = new Terminal("other").run("glomers simulate 1 '-Dmy.key=${MY_API_KEY}'");
    assertRefused(result, "MY_API_KEY");
  }

  @Test
  @Requires({Tool.GO, Tool.NODE})
  void passedVariableIsPassedAgainAndItsValueIsNeverWritten() throws Exception {
    Terminal original = new Terminal("original");
    original.variables.putAll(Map.of("GLOMERS_PASS_ENV", "UNSET, MODE", "MODE", SECRET));
    Terminal withVariable = new Terminal("with");
    withVariable.variables.put("MODE", SECRET);
    Terminal without = new Terminal("without");
    String node = " --go " + writeEchoNode() + " -- MODE";

    Result saved = original.run("glomers simulate 1 --time-limit 1 --save ../f.json" + node);
    Result unshrunk = original.run("glomers simulate 1 --time-limit 1 --shrink 0s" + node);
    Page page = original.watch("1 --time-limit 1" + node);

    assertThat(saved + " " + unshrunk + page + original.read("../f.json")).doesNotContain(SECRET);
    for (Result failed : List.of(saved, unshrunk)) {
      String command = commandAfter("to reproduce:", failed);
      assertThat(withVariable.run(command).status()).as(command).isOne();
      assertRefused(without.run(command), "variable MODE");
    }
    assertThat(withVariable.watch(page.link() + node).events()).isEqualTo(page.events());
    assertRefused(without.run("glomers watch " + page.link() + node), "variable MODE");
  }

  @Test
  @Requires({Tool.GO, Tool.NODE})
  void rustLogIsPassedWithoutBeingListedAndAReplayMayLackIt() throws Exception {
    Terminal original = new Terminal("original");
    original.variables.put("RUST_LOG", "info");
    String node = " --go " + writeEchoNode() + " -- RUST_LOG";

    Result failed = original.run("glomers simulate 1 --time-limit 1 --save ../f.json" + node);
    Result replayed = new Terminal("other").run(commandAfter("to reproduce:", failed));

    assertThat(replayed.status()).isZero();
    assertThat(replayed.err()).contains("RUST_LOG", "not set now");
  }

  @Test
  @Requires({Tool.GO, Tool.NODE})
  void commandOfAReplayKeepsTheOptionsThatChangedIt() throws Exception {
    Terminal terminal = new Terminal("original");
    terminal.run("glomers simulate 1 --save f.json --go " + writeEchoNode() + " -- HOME");

    Result changed = terminal.run("glomers simulate --replay f.json --latency 77");

    assertThat(commandAfter("to reproduce:", changed)).contains("--latency 77");
  }

  @Test
  void commandOfCheckKeepsASettingFromAVariable() throws Exception {
    Terminal terminal = new Terminal("original");
    terminal.variables.put("GLOMERS_GOSSIP_INTERVAL", "2s");

    Result failed = terminal.run("glomers check 3b --solution textbook-local-broadcast");

    assertThat(commandAfter("for a hint:", failed)).contains("-Dglomers.gossip.interval=2s");
  }

  private Path writeEchoNode() throws IOException {
    Path node = Files.createDirectory(directory.resolve("node"));
    Files.writeString(node.resolve("go.mod"), "module echo\n\ngo 1.21\n");
    Files.writeString(node.resolve("main.go"), ECHO_NODE);
    return node;
  }

  private static String commandAfter(String label, Result result) {
    assertThat(result.out()).as(result.err()).contains(label);
    return result.out().split(label, 2)[1].strip().lines().findFirst().orElseThrow();
  }

  private static void assertRefused(Result result, String lack) {
    assertThat(result.err()).contains(lack);
    assertThat(result.status()).isEqualTo(2);
  }

  /**
   * A run in the visualizer.
   *
   * @param link the address of the run, quoted for a shell
   * @param events the events of the run, up to and including its verdict
   */
  private record Page(String link, List<JsonNode> events) {}

  /** A working directory, with the variables and the options of its commands. */
  private final class Terminal {
    final Map<String, String> variables = new HashMap<>(Shell.SHORT_LIVED_JVMS);
    final List<String> options = new ArrayList<>();
    private final Path home;

    Terminal(String name) throws IOException {
      home = Files.createDirectory(directory.resolve(name));
      variables.put("PATH", LauncherFixture.TARGET + ":" + System.getenv("PATH"));
    }

    /** Puts a setting of the form {@code name=value} into a source. */
    void set(Source source, String setting) throws IOException {
      String name = setting.split("=", 2)[0];
      String value = setting.split("=", 2)[1];
      switch (source) {
        case OPTION -> options.add("-D" + setting);
        case JVM_OPTION -> variables.put("JDK_JAVA_OPTIONS", "-D" + setting);
        case VARIABLE -> variables.put(Secrets.toVariableName(name), value);
        case VARIABLE_IN_EXPRESSION -> {
          write("parts/" + PART_FILE, name + "=${MY_SETTING}");
          variables.put("MY_SETTING", value);
        }
        case ENV_FILE -> write(".env", Secrets.toVariableName(name) + "=" + value);
        case WORKING_DIRECTORY -> write("config/application.properties", setting);
        case PROFILE -> {
          write("parts/application-eager.properties", setting);
          variables.put("QUARKUS_PROFILE", "eager");
        }
        case SHARED_FILE_OF_PARTS -> write("parts/application.properties", setting);
        case FILE_OF_PART -> write("parts/" + PART_FILE, setting);
      }
    }

    /** Appends a line to a file. */
    void write(String name, String line) throws IOException {
      Path file = home.resolve(name);
      Files.createDirectories(file.getParent());
      Files.writeString(file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    String read(String name) throws IOException {
      return Files.readString(home.resolve(name));
    }

    Result run(String command) throws IOException, InterruptedException {
      return new Shell(home, variables).run("", "sh", "-c", withOptions(command));
    }

    /** Starts {@code glomers watch}, and opens the link that it prints. */
    Page watch(String arguments) throws IOException, InterruptedException {
      ProcessBuilder builder =
          new ProcessBuilder("sh", "-c", withOptions("exec glomers watch " + arguments))
              .directory(home.toFile())
              .redirectError(home.resolve("err").toFile());
      builder.environment().putAll(variables);
      Process server = builder.start();
      try {
        String url = server.inputReader(UTF_8).readLine();
        assertThat(url).as(read("err")).contains("#");
        List<JsonNode> events = new ArrayList<>();
        String stream = WatchServerFixture.get(URI.create(url.replace("#", "run?"))).body();
        for (String line : stream.lines().filter(each -> !each.isEmpty()).toList()) {
          events.add(new ObjectMapper().readTree(line));
        }
        int end = events.indexOf(WatchServerFixture.first(events, "end"));
        return new Page(ShellWords.quote(url), events.subList(0, end + 1));
      } finally {
        server.destroy();
        server.waitFor();
      }
    }

    private String withOptions(String command) {
      return command + " " + ShellWords.join(options);
    }
  }
}
