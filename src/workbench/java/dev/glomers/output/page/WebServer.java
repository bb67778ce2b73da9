package dev.glomers.output.page;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import dev.glomers.support.concurrent.Tasks;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * An HTTP server that passes all requests to one handler, each on its own thread. Every response
 * forbids caching, referrers and the guessing of media types.
 */
public final class WebServer implements AutoCloseable {
  /** The response length that makes {@link HttpExchange} use chunked transfer encoding. */
  public static final int CHUNKED = 0;

  private final ExecutorService threads =
      Executors.newCachedThreadPool(task -> Tasks.newDaemon("http", task));
  private final HttpServer server;

  /**
   * The loader through which a handler finds the beans of a user's project. The threads of {@link
   * HttpServer} inherit it on JDK 17, but not on JDK 25.
   */
  private final ClassLoader contextLoader = Thread.currentThread().getContextClassLoader();

  /**
   * Starts a server.
   *
   * @param socket the address to listen on; port 0 stands for any free port
   * @param handler answers a request; the server closes the exchange afterwards
   */
  public WebServer(InetSocketAddress socket, HttpHandler handler) throws IOException {
    server = HttpServer.create(socket, 0);
    server.createContext("/", exchange -> handle(exchange, handler));
    server.setExecutor(threads);
    server.start();
  }

  private void handle(HttpExchange exchange, HttpHandler handler) throws IOException {
    Thread.currentThread().setContextClassLoader(contextLoader);
    try (exchange) {
      exchange.getResponseHeaders().set("Cache-Control", "no-store");
      exchange.getResponseHeaders().set("Referrer-Policy", "no-referrer");
      exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
      handler.handle(exchange);
    }
  }

  /** Returns the IP address and the port on which the server listens. */
  InetSocketAddress socketAddress() {
    return server.getAddress();
  }

  /**
   * Returns the URL of the server's root, which ends with a slash. If the server listens on all
   * interfaces, the URL has the loopback address, which is also where the host of a container finds
   * a published port.
   */
  public String url() {
    InetAddress bound = socketAddress().getAddress();
    String host = bound.isAnyLocalAddress() ? "127.0.0.1" : bound.getHostAddress();
    String urlHost = host.contains(":") ? "[" + host + "]" : host;
    return "http://%s:%d/".formatted(urlHost, socketAddress().getPort());
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }

  /** Answers a request with an error message in plain text. */
  public static void sendError(HttpExchange exchange, int status, String message)
      throws IOException {
    sendResponse(exchange, status, "text/plain", message);
  }

  /** Answers a request with a text, which is sent in UTF-8. */
  public static void sendResponse(HttpExchange exchange, int status, String mediaType, String body)
      throws IOException {
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().set("Content-Type", mediaType + "; charset=utf-8");
    if (exchange.getRequestMethod().equals("HEAD")) {
      exchange.sendResponseHeaders(status, -1);
      return;
    }
    exchange.sendResponseHeaders(status, bytes.length);
    try (OutputStream out = exchange.getResponseBody()) {
      out.write(bytes);
    }
  }
}
