package dev.glomers.output.store;

import static java.net.HttpURLConnection.HTTP_BAD_METHOD;
import static java.net.HttpURLConnection.HTTP_FORBIDDEN;
import static java.net.HttpURLConnection.HTTP_NOT_FOUND;
import static java.net.HttpURLConnection.HTTP_OK;

import com.sun.net.httpserver.HttpExchange;
import dev.glomers.output.page.WebServer;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The HTTP server of {@code glomers serve}. {@code GET /} lists the runs of a {@link ResultStore},
 * and {@code GET /files/<path>} returns a file or lists a directory within the store.
 *
 * <p>The URLs have no secret token, so that they can be bookmarked. To stop a foreign web site from
 * reading the store through DNS rebinding, the server checks the {@code Host} header instead.
 * Stored pages may quote a node's output, so they run in a sandbox, from which they cannot read
 * other files.
 */
public final class StoreServer implements AutoCloseable {
  /** The media types by file extension. All other files, such as logs and EDN, are plain text. */
  private static final Map<String, String> MEDIA_TYPES =
      Map.of(
          "html", "text/html; charset=utf-8",
          "svg", "image/svg+xml",
          "png", "image/png",
          "fressian", "application/octet-stream",
          "jepsen", "application/octet-stream");

  /** The host names that no foreign web site can have: localhost, and IP addresses. */
  private static final Pattern LOCAL_HOST = Pattern.compile("(?i)localhost|[\\d.]+|\\[.*]");

  private final ResultStore store;
  private final InetSocketAddress socket;
  private final WebServer server;

  /**
   * Starts a server. The store's directory need not exist yet.
   *
   * @param socket the address to listen on; port 0 stands for any free port
   */
  public StoreServer(InetSocketAddress socket, ResultStore store) throws IOException {
    this.store = store;
    this.socket = socket;
    server = new WebServer(socket, this::handle);
  }

  /** Returns the URL of the list of runs. */
  public String url() {
    return server.url();
  }

  @Override
  public void close() {
    server.close();
  }

  private void handle(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    if (!hasAllowedHost(exchange)) {
      WebServer.sendError(
          exchange,
          HTTP_FORBIDDEN,
          "unexpected host name; use an IP address, or the name after --host");
    } else if (!exchange.getRequestMethod().equals("GET")) {
      WebServer.sendError(exchange, HTTP_BAD_METHOD, "method not allowed; use GET");
    } else if (path.equals("/")) {
      WebServer.sendResponse(exchange, HTTP_OK, "text/html", StorePages.runList(store));
    } else {
      sendEntry(exchange, path);
    }
  }

  private boolean hasAllowedHost(HttpExchange exchange) {
    String header = Objects.requireNonNullElse(exchange.getRequestHeaders().getFirst("Host"), "");
    String host = header.replaceFirst(":\\d+$", "");
    return host.equalsIgnoreCase(socket.getHostString())
        || LOCAL_HOST.matcher(host).matches()
        || isNameOfThisMachine(host);
  }

  private static boolean isNameOfThisMachine(String host) {
    try {
      return host.equalsIgnoreCase(InetAddress.getLocalHost().getHostName());
    } catch (UnknownHostException unresolvable) {
      return false;
    }
  }

  private void sendEntry(HttpExchange exchange, String urlPath) throws IOException {
    Path entry = findInStore(urlPath).filter(Files::isReadable).orElse(null);
    if (entry != null && Files.isDirectory(entry)) {
      Path relative = store.root().toRealPath().relativize(entry);
      WebServer.sendResponse(
          exchange, HTTP_OK, "text/html", StorePages.directoryListing(entry, relative));
    } else if (entry != null && Files.isRegularFile(entry)) {
      sendFile(exchange, entry);
    } else {
      WebServer.sendError(exchange, HTTP_NOT_FOUND, "the store has no such file");
    }
  }

  /** Resolves all links and {@code ..} in a path, and returns it if it ends within the store. */
  private Optional<Path> findInStore(String urlPath) {
    if (!urlPath.startsWith(StorePages.FILES_PREFIX)) {
      return Optional.empty();
    }
    try {
      Path root = store.root().toRealPath();
      Path entry = root.resolve(urlPath.substring(StorePages.FILES_PREFIX.length())).toRealPath();
      return entry.startsWith(root) ? Optional.of(entry) : Optional.empty();
    } catch (IOException | InvalidPathException e) {
      return Optional.empty();
    }
  }

  private static void sendFile(HttpExchange exchange, Path file) throws IOException {
    String name = file.getFileName().toString();
    String extension = name.substring(name.lastIndexOf('.') + 1);
    exchange
        .getResponseHeaders()
        .set("Content-Type", MEDIA_TYPES.getOrDefault(extension, "text/plain; charset=utf-8"));
    exchange.getResponseHeaders().set("Content-Security-Policy", "sandbox allow-scripts");
    // The length is not announced, because the log of a running test grows.
    exchange.sendResponseHeaders(HTTP_OK, WebServer.CHUNKED);
    try (InputStream in = Files.newInputStream(file);
        OutputStream out = exchange.getResponseBody()) {
      in.transferTo(out);
    }
  }
}
