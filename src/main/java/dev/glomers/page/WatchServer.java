package dev.glomers.page;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Serves the visualizer and the runs that it requests.
 *
 * <p>Every path begins with a random token, and a request without that token gets nothing. A
 * foreign web site cannot learn the token, so the token also stops cross-site requests and DNS
 * rebinding. The server therefore accepts any {@code Host} header, as it must behind a container's
 * published port or a tunnel, and it sends no CORS headers.
 */
public final class WatchServer implements AutoCloseable {
  private static final int MAX_ACTION_BYTES = 1 << 20;

  private final ExecutorService threads = Executors.newCachedThreadPool(WatchServer::thread);
  private final String token;
  private final HttpServer server;
  private final String page;
  private final Runs runs;

  /** Runs the setting in an address. */
  @FunctionalInterface
  public interface Runs {
    /**
     * @return sends the run to a page, from its start to its end
     * @throws RuntimeException if the setting is wrong; the message says why
     */
    Consumer<Viewer> open(Address address);

    /**
     * Intervenes now, if the run is live.
     *
     * @param what such as {@code kill n1}
     * @throws RuntimeException if that is impossible; the message says why
     */
    default void act(String what) {
      throw new IllegalStateException("interventions belong in the address");
    }
  }

  /**
   * @param socket the address to listen on; port 0 stands for any free port
   */
  public WatchServer(InetSocketAddress socket, String page, Runs runs) throws IOException {
    this.page = page;
    this.runs = runs;
    byte[] secret = new byte[16];
    new SecureRandom().nextBytes(secret);
    token = HexFormat.of().formatHex(secret);
    server = HttpServer.create(socket, 0);
    server.createContext("/", this::answer);
    server.setExecutor(threads);
    server.start();
  }

  private static Thread thread(Runnable task) {
    Thread thread = new Thread(task, "watch");
    thread.setDaemon(true);
    return thread;
  }

  /** Returns the address and the port on which the server listens. */
  public InetSocketAddress socketAddress() {
    return server.getAddress();
  }

  /**
   * Returns the URL of the visualizer. A server that listens on all interfaces names the loopback
   * address, which is also where the host of a container finds a published port.
   */
  public String address() {
    InetAddress bound = socketAddress().getAddress();
    String host = bound.isAnyLocalAddress() ? "127.0.0.1" : bound.getHostAddress();
    String urlHost = host.contains(":") ? "[" + host + "]" : host;
    return "http://%s:%d/%s/".formatted(urlHost, socketAddress().getPort(), token);
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String[] path = exchange.getRequestURI().getPath().split("/", 3);
      boolean known = path.length == 3 && isToken(path[1]);
      String name = known ? path[2] : "";
      exchange.getResponseHeaders().set("Cache-Control", "no-store");
      exchange.getResponseHeaders().set("Referrer-Policy", "no-referrer");
      exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
      if (name.equals("do") && exchange.getRequestMethod().equals("POST")) {
        act(exchange);
      } else if (!exchange.getRequestMethod().equals("GET")) {
        refuse(exchange, 405, "only GET");
      } else if (name.equals("run")) {
        run(exchange);
      } else if (known && name.isEmpty()) {
        send(exchange, 200, "text/html", page.getBytes(StandardCharsets.UTF_8));
      } else {
        refuse(exchange, 404, "not here; the address that was printed has a token");
      }
    }
  }

  private boolean isToken(String given) {
    return MessageDigest.isEqual(
        given.getBytes(StandardCharsets.UTF_8), token.getBytes(StandardCharsets.UTF_8));
  }

  private static void refuse(HttpExchange exchange, int status, String why) throws IOException {
    send(exchange, status, "text/plain", why.getBytes(StandardCharsets.UTF_8));
  }

  private static void send(HttpExchange exchange, int status, String type, byte[] content)
      throws IOException {
    exchange.getResponseHeaders().set("Content-Type", type + "; charset=utf-8");
    exchange.sendResponseHeaders(status, content.length);
    try (OutputStream out = exchange.getResponseBody()) {
      out.write(content);
    }
  }

  private void run(HttpExchange exchange) throws IOException {
    String query = Objects.requireNonNullElse(exchange.getRequestURI().getRawQuery(), "");
    Consumer<Viewer> events;
    try {
      events = runs.open(Address.parse(query));
    } catch (RuntimeException wrong) {
      refuse(exchange, 400, String.valueOf(wrong.getMessage()));
      return;
    }
    exchange.getResponseHeaders().set("Content-Type", "application/x-ndjson; charset=utf-8");
    exchange.sendResponseHeaders(200, 0);
    try (Writer out =
        new BufferedWriter(
            new OutputStreamWriter(exchange.getResponseBody(), StandardCharsets.UTF_8))) {
      Reader reader = new Reader(out);
      try {
        events.accept(reader);
      } catch (RuntimeException bug) {
        reader.failed(bug);
        throw bug;
      }
      reader.requireTaken();
    }
  }

  private void act(HttpExchange exchange) throws IOException {
    byte[] what = exchange.getRequestBody().readNBytes(MAX_ACTION_BYTES + 1);
    if (what.length > MAX_ACTION_BYTES) {
      refuse(exchange, 413, "an action may have up to " + MAX_ACTION_BYTES + " bytes");
      return;
    }
    try {
      runs.act(new String(what, StandardCharsets.UTF_8));
      send(exchange, 200, "text/plain", new byte[0]);
    } catch (RuntimeException wrong) {
      refuse(exchange, 400, String.valueOf(wrong.getMessage()));
    }
  }

  /** A run does not fail because its reader is gone. */
  private static final class Reader implements Viewer {
    private static final long FLUSH_INTERVAL_NANOS = 20_000_000;

    private final Writer out;
    private long flushedNanos = System.nanoTime();
    private @Nullable IOException failure;

    Reader(Writer out) {
      this.out = out;
    }

    @Override
    public boolean take(String line) {
      if (failure == null) {
        try {
          out.write(line);
          out.write('\n');
          if (line.isEmpty() || System.nanoTime() - flushedNanos > FLUSH_INTERVAL_NANOS) {
            out.flush();
            flushedNanos = System.nanoTime();
          }
        } catch (IOException gone) {
          failure = gone;
        }
      }
      return failure == null;
    }

    void requireTaken() throws IOException {
      if (failure != null) {
        throw failure;
      }
    }
  }
}
