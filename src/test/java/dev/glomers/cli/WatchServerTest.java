package dev.glomers.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.glomers.output.page.LiveRun;
import dev.glomers.output.page.Recording;
import dev.glomers.output.page.VisualizerServer;
import dev.glomers.part.Parts;
import dev.glomers.simulation.Tests;
import dev.glomers.support.error.UserError;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests who can reach the server of {@code glomers watch}, and what it serves. */
class WatchServerTest extends WatchServerFixture {
  @ParameterizedTest
  @ValueSource(strings = {"", "run?part=1", "0123456789abcdef0123456789abcdef/"})
  void requestWithoutTheAccessTokenGets404(String path) {
    URI withoutToken = URI.create(server.url()).resolve("/" + path);
    assertThat(get(withoutToken).statusCode()).isEqualTo(404);
  }

  @Test
  void serverListensOnlyOnLoopbackByDefault() {
    assertThat(server.url()).startsWith("http://127.0.0.1:");
    assertThat(server.socketAddress().getAddress().isLoopbackAddress()).isTrue();
  }

  @Test
  void wildcardHostListensOnAllInterfacesButPrintsALoopbackUrl() {
    try (VisualizerServer wildcardServer =
        listenAddress("--host", "0.0.0.0").listen("page", new LiveRun())) {
      assertThat(wildcardServer.socketAddress().getAddress().isAnyLocalAddress()).isTrue();
      assertThat(wildcardServer.url()).startsWith("http://127.0.0.1:");
      assertThat(get(URI.create(wildcardServer.url())).body()).isEqualTo("page");
    }
  }

  @Test
  void portInUseIsAUserError() {
    String port = Integer.toString(server.socketAddress().getPort());
    assertThatThrownBy(() -> listenAddress("--port", port).listen("", new LiveRun()))
        .isInstanceOf(UserError.class)
        .hasMessageContaining("127.0.0.1:" + port);
  }

  /**
   * The server cannot rely on the Host header, because publishing a container's port changes that
   * header just as a DNS rebinding attack does.
   */
  @Test
  void accessDependsOnTheTokenAndNotOnTheHostOrOriginHeader() throws IOException {
    String pathWithToken = URI.create(server.url()).getPath();
    assertThat(responseToForeignHost(pathWithToken))
        .startsWith("HTTP/1.1 200")
        .doesNotContainIgnoringCase("Access-Control-Allow");
    assertThat(responseToForeignHost("/")).startsWith("HTTP/1.1 404");
  }

  /** Sends a GET with a foreign Host and Origin over a plain socket, which HttpClient forbids. */
  private String responseToForeignHost(String path) throws IOException {
    try (Socket socket = new Socket()) {
      socket.connect(server.socketAddress());
      String headers = "Host: other.test\r\nOrigin: http://other.test\r\nConnection: close\r\n";
      String request = "GET " + path + " HTTP/1.1\r\n" + headers + "\r\n";
      socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"../main.js", "VisualizerServer.class", "%2e%2e/main.js", "page.html"})
  void serverDoesNotExposeOtherClassPathResources(String name) {
    assertThat(get(name).statusCode()).isEqualTo(404);
  }

  @Test
  void visualizerLoadsNoExternalResources() {
    HttpResponse<String> file = get("");
    assertThat(file.statusCode()).isEqualTo(200);
    assertThat(file.body()).doesNotContain("http:", "https:", "@import", "url(");
    assertThat(file.body()).contains("default-src 'none'", "script-src 'sha256-");
  }

  @Test
  void visualizerUsesNoApiThatInterpretsTextAsHtmlOrCode() {
    assertThat(get("").body())
        .doesNotContain("innerHTML", "outerHTML", "insertAdjacentHTML", "document.write", "eval(");
  }

  @Test
  void liveRunStreamsItsEventsAndAcceptsInterventionsOfLimitedSize()
      throws IOException, InterruptedException {
    LiveRun live = new LiveRun();
    List<String> injected = new ArrayList<>();
    live.setInterventionHandler(intervention -> injected.add(intervention.toString()));
    Recording recording =
        new Recording(Parts.find().ofWorkload("echo"), Tests.of("echo", 1, 1, 1, 1), 1, "again");
    live.switchTo(recording);
    recording.trace().changed(1, "n0", "started");
    try (VisualizerServer liveServer = listenAddress().listen("", live)) {
      HttpRequest injectKill =
          HttpRequest.newBuilder(URI.create(liveServer.url() + "do"))
              .POST(BodyPublishers.ofString("kill n0"))
              .build();
      assertThat(CLIENT.send(injectKill, BodyHandlers.ofString()).statusCode()).isEqualTo(200);
      HttpRequest oversized =
          HttpRequest.newBuilder(injectKill.uri())
              .POST(BodyPublishers.ofString("x".repeat((1 << 20) + 1)))
              .build();
      assertThat(CLIENT.send(oversized, BodyHandlers.ofString()).body()).contains("1048576 bytes");
      HttpRequest run = HttpRequest.newBuilder(URI.create(liveServer.url() + "run")).build();
      Stream<String> lines = CLIENT.send(run, BodyHandlers.ofLines()).body();
      assertThat(lines.filter(line -> !line.isEmpty()).skip(1).findFirst())
          .contains("[\"started\",1,\"n0\"]");
    }
    assertThat(injected).containsExactly("0 kill n0");
  }
}
