package dev.glomers.output.page;

import static dev.glomers.output.page.WebServer.sendError;
import static dev.glomers.output.page.WebServer.sendResponse;
import static java.net.HttpURLConnection.HTTP_BAD_METHOD;
import static java.net.HttpURLConnection.HTTP_BAD_REQUEST;
import static java.net.HttpURLConnection.HTTP_ENTITY_TOO_LARGE;
import static java.net.HttpURLConnection.HTTP_NOT_FOUND;
import static java.net.HttpURLConnection.HTTP_OK;

import com.sun.net.httpserver.HttpExchange;
import dev.glomers.support.error.BuildFailure;
import dev.glomers.support.error.ErrorReport;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP server for the visualizer and the runs that the visualizer requests. It has three
 * endpoints:
 *
 * <ul>
 *   <li>{@code GET /<token>/} returns the visualizer's HTML;
 *   <li>{@code GET /<token>/run?<address>} streams the events of a run, one line of JSON for each;
 *   <li>{@code POST /<token>/do} injects the fault or request in the body into a live run.
 * </ul>
 *
 * <p>The token is random, and a request without the token gets only an error. A foreign web site
 * cannot learn the token, so the token also stops cross-site requests and DNS rebinding. The server
 * therefore accepts any {@code Host} header, as it must behind a container's published port or a
 * tunnel, and it sends no CORS headers.
 */
public final class VisualizerServer implements AutoCloseable {
  private static final int TOKEN_BYTES = 16;

  /** The maximum size of the body of a request to the endpoint {@code do}. */
  private static final int MAX_ACTION_BYTES = 1 << 20;

  private final String token;
  private final WebServer server;
  private final String html;
  private final RunSource runSource;

  /** Provides the runs that the server streams to browsers. */
  @FunctionalInterface
  public interface RunSource {
    /**
     * Prepares the run with the given address.
     *
     * @return an action that streams the run's events to a sink, and blocks until it has finished
     * @throws RuntimeException if the address is invalid; the message is shown to the user
     */
    Consumer<EventSink> open(RunAddress address) throws IOException;

    /**
     * Injects a fault or a request into a live run immediately. Simulated runs do not support this
     * method, because their interventions are part of their address.
     *
     * @param action an intervention without a time, such as {@code kill n1}
     * @throws RuntimeException if the action is invalid or unsupported; the message is shown to the
     *     user
     */
    default void intervene(String action) {
      throw new IllegalStateException(
          "this run is simulated; add the intervention to its address as do=<seconds> <action>");
    }
  }

  /**
   * Starts a server.
   *
   * @param socket the address to listen on; port 0 stands for any free port
   * @param html the visualizer as an HTML document
   */
  VisualizerServer(InetSocketAddress socket, String html, RunSource runSource) throws IOException {
    this.html = html;
    this.runSource = runSource;
    byte[] secret = new byte[TOKEN_BYTES];
    new SecureRandom().nextBytes(secret);
    token = HexFormat.of().formatHex(secret);
    server = new WebServer(socket, this::handle);
  }

  /** Returns the IP address and the port on which the server listens. */
  public InetSocketAddress socketAddress() {
    return server.socketAddress();
  }

  /** Returns the URL of the visualizer, including the token. */
  public String url() {
    return server.url() + token + "/";
  }

  @Override
  public void close() {
    server.close();
  }

  private void handle(HttpExchange exchange) throws IOException {
    // A valid path is /<token>/<endpoint>, so its first segment is empty.
    String[] segments = exchange.getRequestURI().getPath().split("/", 3);
    boolean authorized = segments.length == 3 && isToken(segments[1]);
    String endpoint = authorized ? segments[2] : "";
    String method = exchange.getRequestMethod();
    if (endpoint.equals("do") && method.equals("POST")) {
      handleIntervention(exchange);
    } else if (!method.equals("GET")) {
      sendError(exchange, HTTP_BAD_METHOD, "method not allowed; use GET");
    } else if (endpoint.equals("run")) {
      streamRun(exchange);
    } else if (authorized && endpoint.isEmpty()) {
      sendResponse(exchange, HTTP_OK, "text/html", html);
    } else {
      sendError(
          exchange,
          HTTP_NOT_FOUND,
          "not found; open the complete URL that the command printed, including its token");
    }
  }

  /** Compares a path segment with the token in constant time, so that timing reveals nothing. */
  private boolean isToken(String segment) {
    return MessageDigest.isEqual(
        segment.getBytes(StandardCharsets.UTF_8), token.getBytes(StandardCharsets.UTF_8));
  }

  private void streamRun(HttpExchange exchange) throws IOException {
    String query = Objects.requireNonNullElse(exchange.getRequestURI().getRawQuery(), "");
    Consumer<EventSink> run;
    try {
      run = runSource.open(RunAddress.parse(query));
    } catch (IOException | RuntimeException e) {
      String output = e instanceof BuildFailure build ? String.join("\n", build.output()) : "";
      String reason = ErrorReport.userMessage(e).orElseGet(() -> String.valueOf(e.getMessage()));
      sendError(exchange, HTTP_BAD_REQUEST, (reason + "\n" + output).strip());
      return;
    }
    exchange.getResponseHeaders().set("Content-Type", "application/x-ndjson; charset=utf-8");
    exchange.sendResponseHeaders(HTTP_OK, WebServer.CHUNKED);
    try (Writer out =
        new BufferedWriter(
            new OutputStreamWriter(exchange.getResponseBody(), StandardCharsets.UTF_8))) {
      ResponseSink sink = new ResponseSink(out);
      try {
        run.accept(sink);
      } catch (RuntimeException e) {
        sink.sendFailure(e);
        throw e;
      }
      sink.rethrowWriteFailure();
    }
  }

  private void handleIntervention(HttpExchange exchange) throws IOException {
    byte[] action = exchange.getRequestBody().readNBytes(MAX_ACTION_BYTES + 1);
    if (action.length > MAX_ACTION_BYTES) {
      sendError(
          exchange,
          HTTP_ENTITY_TOO_LARGE,
          "the intervention is too long; the limit is " + MAX_ACTION_BYTES + " bytes");
      return;
    }
    try {
      runSource.intervene(new String(action, StandardCharsets.UTF_8));
      sendResponse(exchange, HTTP_OK, "text/plain", "");
    } catch (RuntimeException e) {
      sendError(exchange, HTTP_BAD_REQUEST, String.valueOf(e.getMessage()));
    }
  }

  /**
   * Writes events to an HTTP response. A write error is stored instead of thrown, so that a browser
   * that disconnects does not make the run fail.
   */
  private static final class ResponseSink implements EventSink {
    /** An event is flushed immediately if the previous flush is longer ago than this interval. */
    private static final long FLUSH_INTERVAL_NANOS = 20_000_000;

    private final Writer out;
    private long lastFlushNanos = System.nanoTime();

    /** The first write error, or null. After an error, all further events are discarded. */
    private @Nullable IOException writeFailure;

    ResponseSink(Writer out) {
      this.out = out;
    }

    @Override
    public boolean send(String line) {
      if (writeFailure == null) {
        try {
          out.write(line);
          out.write('\n');
          if (line.isEmpty() || System.nanoTime() - lastFlushNanos > FLUSH_INTERVAL_NANOS) {
            out.flush();
            lastFlushNanos = System.nanoTime();
          }
        } catch (IOException e) {
          writeFailure = e;
        }
      }
      return writeFailure == null;
    }

    void rethrowWriteFailure() throws IOException {
      if (writeFailure != null) {
        throw writeFailure;
      }
    }
  }
}
