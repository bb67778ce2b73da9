package dev.glomers.output.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.explanation.Explainer;
import dev.glomers.output.diagram.SequenceDiagram;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StoreServerTest {
  private static final String RUN = "echo/20260314T091502.318Z";

  @TempDir Path directory;

  private StoreServer server;

  @BeforeEach
  void startServer() throws IOException {
    server =
        new StoreServer(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            new ResultStore(directory.resolve("store")));
  }

  @AfterEach
  void stopServer() {
    server.close();
  }

  @Test
  void storeThatDoesNotExistYetHasNoRuns() throws IOException {
    assertThat(get("/")).startsWith("HTTP/1.1 200").contains("no runs yet");
  }

  @Test
  void runsAreListedNewestFirstWithTheirVerdicts() throws IOException {
    store(RUN + "/results.edn", "{:net {:valid? false},\n :valid? true}\n");
    // This run has the latest local time, but it is the oldest.
    store("kafka/20260314T120000.000+0900/results.edn", "{:a 1,\n :valid? :unknown}\n");
    store("kafka/20260314T100000.000Z/results.edn", "{:net {:valid? true},\n :valid? false}\n");
    store("g-set/20260314T110000.000Z/node-logs/n0.log", "");
    store("kafka/notes/results.edn", "");
    Files.createSymbolicLink(directory.resolve("store/latest"), Path.of("echo"));
    assertThat(get("/").lines().filter(line -> line.startsWith("<tr><td")))
        .satisfiesExactly(
            row -> assertThat(row).contains(">incomplete<", "g-set", "2026-03-14 11:00:00"),
            row -> assertThat(row).contains(">invalid<", "kafka").doesNotContain("report.html"),
            row -> assertThat(row).contains(">valid<", "/files/" + RUN + "/results.edn"),
            row -> assertThat(row).contains(">unknown<", "T120000.000%2B0900"));
  }

  @ParameterizedTest
  @CsvSource({
    "report.html, '<title>3e-broadcast, seed -7: %s</title>', over the limit, failed",
    "report.html, '<title>3e-broadcast, seed 7: %s</title>', no verdict, undecided",
    "report.html, '<title>3e-broadcast, seed 7: %s</title>', inconclusive, undecided",
    "report.html, '<title>3e-broadcast, seed 7: %s</title>', valid, valid",
    "verdict.txt, %s, over the goal, failed"
  })
  void verdictOfTheCommandOutranksTheResults(
      String file, String content, String verdict, String style) throws IOException {
    store(RUN + "/results.edn", "{:a 1,\n :valid? true}\n");
    store(RUN + "/" + file, content.replace("%s", verdict));
    assertThat(get("/")).contains("<td class=\"" + style + "\">" + verdict + "<");
  }

  @Test
  void runIsListedWithItsPartAndTheBeginningOfItsFailure() throws IOException {
    String sentence = "n0 lost <b>7</b> & " + "more ".repeat(500);
    SequenceDiagram diagram = new SequenceDiagram("", Explainer.withoutMessages(List.of(sentence)));
    store(RUN + "/messages.svg", diagram.toSvg(SequenceDiagram.Size.WIDE));
    store(RUN + "/report.html", "<head>\n<title>3c-broadcast, seed 7: invalid</title>");
    // Maelstrom's diagram has the same name, and its titles are those of single messages.
    store("kafka/20260314T080000.000Z/messages.svg", "<svg><g><title>n0 to n1</title>");
    assertThat(get("/").lines().filter(line -> line.startsWith("<tr><td")))
        .satisfiesExactly(
            row ->
                assertThat(row)
                    .contains(">3c-broadcast<small>limit: n0 lost &lt;b&gt;7&lt;/b&gt; &amp; more")
                    .contains("\u2026</small>", "/files/" + RUN + "/messages.svg"),
            row -> assertThat(row).contains(">kafka<").doesNotContain("<small>"));
  }

  @ParameterizedTest
  @CsvSource({
    "results.edn, text/plain",
    "node-logs/n0.log, text/plain",
    "report.html, text/html",
    "rate.png, image/png"
  })
  void filesAreServedInASandboxWithTheirMediaType(String file, String type) throws IOException {
    store(RUN + "/" + file, "<b>content");
    Files.createSymbolicLink(directory.resolve("store/latest"), Path.of(RUN));
    assertThat(get("/files/latest/" + file))
        .containsIgnoringCase("content-type: " + type)
        .contains("nosniff", "sandbox")
        .endsWith("<b>content");
  }

  @Test
  void namesStayTextInPagesAndTheirLinksWork() throws IOException {
    store("<i>/20260314T091502.318Z/<b>\"a +%.log", "content");
    String link = "/files/%3Ci%3E/20260314T091502.318Z/%3Cb%3E%22a%20%2B%25.log";
    assertThat(get("/")).contains("&lt;i&gt;").doesNotContain("<i>");
    assertThat(get("/files/%3Ci%3E/20260314T091502.318Z/"))
        .contains("href=\"" + link + "\"")
        .doesNotContain("<i>", "<b>");
    assertThat(get(link)).endsWith("content");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "../outside.txt",
        "%2e%2e%2foutside.txt",
        "..",
        "link-to-file",
        "link-to-directory/outside.txt",
        "{directory}/outside.txt",
        "%00"
      })
  void nothingOutsideTheStoreIsServed(String path) throws IOException {
    store(RUN + "/results.edn", "");
    Path outside = Files.writeString(directory.resolve("outside.txt"), "private");
    Files.createSymbolicLink(directory.resolve("store/link-to-file"), outside);
    Files.createSymbolicLink(directory.resolve("store/link-to-directory"), directory);
    assertThat(get("/files/" + path.replace("{directory}", directory.toUri().getRawPath())))
        .startsWith("HTTP/1.1 404");
  }

  @ParameterizedTest
  @CsvSource({
    "GET, localhost:8080, 200",
    "GET, [::1]:8080, 200",
    "GET, localhost.example:8080, 403",
    "DELETE, localhost, 405"
  })
  void onlyGetRequestsForALocalHostNameAreAnswered(String method, String host, int status)
      throws IOException {
    assertThat(request(method, "/", host)).startsWith("HTTP/1.1 " + status);
  }

  @Test
  void serverOnAllInterfacesChecksTheHostNameToo() throws IOException {
    server.close();
    server = new StoreServer(new InetSocketAddress(0), new ResultStore(directory));

    assertThat(request("GET", "/", "foreign.example:8080")).startsWith("HTTP/1.1 403");
    for (String host :
        List.of("localhost", "172.17.0.2", InetAddress.getLocalHost().getHostName())) {
      assertThat(request("GET", "/", host + ":8080")).startsWith("HTTP/1.1 200");
    }
  }

  private void store(String path, String content) throws IOException {
    Path file = directory.resolve("store").resolve(path);
    Files.createDirectories(file.getParent());
    Files.writeString(file, content);
  }

  private String get(String path) throws IOException {
    return request("GET", path, "127.0.0.1");
  }

  /** Returns the whole response. An HTTP client would not let a test choose the host header. */
  private String request(String method, String path, String hostHeader) throws IOException {
    URI url = URI.create(server.url());
    try (Socket socket = new Socket(url.getHost(), url.getPort())) {
      String request = method + " " + path + " HTTP/1.0\r\nHost: " + hostHeader + "\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }
}
