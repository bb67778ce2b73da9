package dev.glomers.output.store;

import static dev.glomers.output.diagram.XmlText.escape;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the HTML pages of a {@link StoreServer}: the list of runs, and directory listings. */
final class StorePages {
  /** The start of the URL of each file in the store. Maelstrom's server uses the same URLs. */
  static final String FILES_PREFIX = "/files/";

  /** The files to which the list of runs links, if a run has them. */
  private static final List<String> MAIN_FILES =
      List.of(
          RunWriter.REPORT,
          RunWriter.DIAGRAM,
          RunWriter.RESULTS,
          RunWriter.HISTORY_TEXT,
          RunWriter.NODE_LOGS);

  /** The number of characters after which the description of a failure is cut. */
  private static final int MAX_FAILURE_LENGTH = 110;

  private static final DateTimeFormatter TIME_FORMAT =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);

  private static final String STYLE =
      """
      :root { color-scheme: light dark; --rule: #d9dee7; --link: #2560c9;
        --good: #18794a; --bad: #c92a2a; --warn: #b06400; }
      @media (prefers-color-scheme: dark) {
        :root { --rule: #333c49; --link: #72a6ff; --good: #46c285; --bad: #ff7070;
          --warn: #efac45; }
      }
      body { max-width: 1100px; margin: auto; padding: 16px; font: 14px/1.5 system-ui, sans-serif; }
      h1 { font-size: 20px; overflow-wrap: anywhere; }
      a { color: var(--link); text-decoration: none; }
      td a { display: inline-block; margin-right: 8px; }
      td small { display: block; overflow-wrap: anywhere; }
      td:nth-child(2) { width: 36%; }
      td:nth-child(3) { min-width: 7.5em; }
      table { width: 100%; border-collapse: collapse; font-variant-numeric: tabular-nums; }
      th, td { padding: 5px 8px 5px 0; border-bottom: 1px solid var(--rule); text-align: left;
        vertical-align: top; }
      @media (max-width: 600px) {
        tr { display: grid; grid-template-columns: 8.5em 1fr; }
        tr > :nth-child(-n+2) { width: auto; border: 0; }
      }
      .valid { color: var(--good); }
      .failed { color: var(--bad); }
      .undecided { color: var(--warn); }
      """;

  private StorePages() {}

  /** Returns the page that lists all runs, newest first. */
  static String runList(ResultStore store) {
    List<StoredRun> runs = StoredRun.allIn(store);
    String table =
        runs.stream()
            .map(run -> runRow(store, run))
            .collect(
                Collectors.joining(
                    "\n", "<table>\n<tr><th>Verdict<th>Test<th>Started<th>Files\n", "\n</table>"));
    String hint = "<p>There are no runs yet. Run <code>glomers test</code>, and reload this page.";
    return page("Runs in " + store.root(), runs.isEmpty() ? hint : table);
  }

  private static String runRow(ResultStore store, StoredRun run) {
    String verdict = run.readVerdict();
    Path relative = store.root().relativize(run.directory());
    String files =
        MAIN_FILES.stream()
            .filter(name -> Files.exists(run.directory().resolve(name)))
            .map(name -> link(relative.resolve(name), name))
            .collect(Collectors.joining(" "));
    return "<tr><td class=\"%s\">%s<td>%s<td>%s<td>%s"
        .formatted(
            styleOf(verdict),
            escape(verdict),
            escape(run.readPart()) + run.readFailure().map(StorePages::failureNote).orElse(""),
            link(relative, TIME_FORMAT.format(run.start())),
            files);
  }

  private static String styleOf(String verdict) {
    return switch (verdict) {
      case "valid" -> "valid";
      case "invalid", "over the limit", "over the goal" -> "failed";
      default -> "undecided";
    };
  }

  private static String failureNote(String failure) {
    boolean isShort = failure.codePointCount(0, failure.length()) <= MAX_FAILURE_LENGTH;
    String words =
        isShort
            ? failure
            : failure.substring(0, failure.offsetByCodePoints(0, MAX_FAILURE_LENGTH)) + "…";
    return "<small>" + escape(words) + "</small>";
  }

  /**
   * Returns the page that lists the entries of a directory.
   *
   * @param relative the path of the directory within the store
   */
  static String directoryListing(Path directory, Path relative) throws IOException {
    StringBuilder body = new StringBuilder("<p><a href=\"/\">All runs</a>\n<ul>\n");
    try (Stream<Path> entries = Files.list(directory)) {
      for (Path entry : entries.sorted().toList()) {
        String label = entry.getFileName() + (Files.isDirectory(entry) ? "/" : "");
        body.append("<li>").append(link(relative.resolve(entry.getFileName()), label)).append('\n');
      }
    }
    return page(relative + "/", body + "</ul>");
  }

  private static String link(Path relative, String label) {
    String encoded =
        URLEncoder.encode(relative.toString(), UTF_8).replace("+", "%20").replace("%2F", "/");
    return "<a href=\"%s\">%s</a>".formatted(FILES_PREFIX + encoded, escape(label));
  }

  private static String page(String title, String body) {
    return """
        <!DOCTYPE html>
        <html lang="en">
        <meta charset="utf-8">
        <meta name="viewport" content="width=device-width, initial-scale=1">
        <link rel="icon" href="data:,">
        <title>%s</title>
        <style>%s</style>
        <h1>%s</h1>
        %s
        </html>
        """
        .formatted(escape(title), STYLE, escape(title), body);
  }
}
