package dev.glomers.output.store;

import static us.bpsm.edn.Keyword.newKeyword;

import dev.glomers.history.History;
import dev.glomers.output.diagram.SequenceDiagram;
import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.network.Trace;
import dev.glomers.support.cleanup.CleanupScope;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.Iterator;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import us.bpsm.edn.Keyword;

/**
 * Writes the directory of one run in a {@link ResultStore}: the nodes' logs during the run, and all
 * other files after it. If a file or a link cannot be written, the others are still attempted.
 */
public final class RunWriter implements AutoCloseable {
  static final String RESULTS = "results.edn";
  static final String HISTORY_TEXT = "history.txt";
  static final String REPORT = "report.html";
  static final String DIAGRAM = "messages.svg";
  static final String NODE_LOGS = "node-logs";

  /** A node that logs in an endless loop would otherwise write gigabytes in one test. */
  private static final long MAX_LOG_BYTES_PER_NODE = 256 << 20;

  private final ResultStore store;
  private final OfficialTest test;
  private final Path directory;
  private final BiConsumer<Path, IOException> onFailure;
  private final NodeLogs nodeLogs;
  private final MessageCounter messageCounter = new MessageCounter();

  /** Moves the links when this writer is closed, or when Ctrl-C ends the command before that. */
  private final CleanupScope scope;

  /**
   * Creates the directory of a run that is about to start.
   *
   * @param onFailure receives each file or link that cannot be written, possibly on another thread
   * @throws IOException if the directory cannot be created
   */
  public RunWriter(
      ResultStore store,
      OfficialTest test,
      OffsetDateTime start,
      BiConsumer<Path, IOException> onFailure)
      throws IOException {
    this.store = store;
    this.test = test;
    this.onFailure = onFailure;
    directory = store.createRunDirectory(test.workload(), start);
    Path logDirectory = Files.createDirectory(directory.resolve(NODE_LOGS));
    nodeLogs = new NodeLogs(logDirectory, MAX_LOG_BYTES_PER_NODE, onFailure);
    pointLink(store.currentLink());
    scope = CleanupScope.open();
    scope.onClose(this::becomeLatest);
  }

  public Path directory() {
    return directory;
  }

  /** Returns the listener that must be passed to the run. */
  public Trace trace() {
    return messageCounter;
  }

  /** Returns a stream that reads a node's stderr, and copies it to the node's log. */
  public InputStream logStderr(String node, InputStream stderr) {
    return nodeLogs.tee(node, stderr);
  }

  /**
   * Writes the files of the finished run, which must still have its history. The most important
   * file comes first, in case the disk fills up.
   *
   * @return whether the results were written
   */
  public boolean writeFiles(Run run, String htmlReport) {
    History history = run.history().orElseThrow();
    boolean hasResults =
        write(RESULTS, Stream.of(ResultsEdn.of(test, run, messageCounter.received(run))));
    write("history.edn", JepsenHistory.entries(history).map(entry -> Edn.oneLine(entry) + "\n"));
    write(HISTORY_TEXT, JepsenHistory.entries(history).map(RunWriter::toTextLine));
    write(REPORT, Stream.of(htmlReport));
    return hasResults;
  }

  /** Writes the report again. This is possible after {@link #close} too. */
  public void replaceReport(String htmlReport) {
    write(REPORT, Stream.of(htmlReport));
  }

  /** Writes or replaces the diagram of a failed run. This is possible after {@link #close} too. */
  public void writeDiagram(SequenceDiagram diagram) {
    write(DIAGRAM, Stream.of(diagram.toSvg(SequenceDiagram.Size.WIDE)));
  }

  /** Formats an entry of the history as a line of {@code history.txt}. */
  private static String toTextLine(Map<Keyword, ?> entry) {
    return Stream.of("process", "type", "f", "value", "error")
        .map(name -> newKeyword(name))
        .filter(entry::containsKey)
        .map(key -> Edn.oneLine(entry.get(key)))
        .collect(Collectors.joining("\t", "", "\n"));
  }

  /** Writes a file, and returns whether it is complete. An incomplete file is deleted. */
  private boolean write(String name, Stream<String> texts) {
    Path file = directory.resolve(name);
    // Unlike Files.newBufferedWriter, this writer accepts a node's text with a lone surrogate.
    try (Writer out =
        new BufferedWriter(
            new OutputStreamWriter(Files.newOutputStream(file), StandardCharsets.UTF_8))) {
      for (Iterator<String> remaining = texts.iterator(); remaining.hasNext(); ) {
        out.write(remaining.next());
      }
    } catch (IOException e) {
      onFailure.accept(file, e);
      file.toFile().delete();
      return false;
    }
    return true;
  }

  /**
   * Closes the logs, and makes this run the latest. The links move even if the run has no results,
   * so that a script cannot mistake the results of an earlier run for those of this run.
   */
  @Override
  public void close() {
    nodeLogs.close();
    scope.close();
  }

  private void becomeLatest() {
    pointLink(store.latestLink());
    pointLink(store.latestLink(test.workload()));
  }

  private void pointLink(Path link) {
    try {
      ResultStore.pointLink(link, directory);
    } catch (IOException e) {
      onFailure.accept(link, e);
    }
  }
}
