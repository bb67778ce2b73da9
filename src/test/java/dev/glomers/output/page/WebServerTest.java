package dev.glomers.output.page;

import static java.net.HttpURLConnection.HTTP_OK;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class WebServerTest {
  @Test
  void handlerHasTheClassLoaderOfTheThreadThatStartedTheServer() throws IOException {
    ClassLoader projectLoader = new ClassLoader() {};
    CompletableFuture<ClassLoader> handlerLoader = new CompletableFuture<>();
    HttpHandler handler =
        exchange -> {
          handlerLoader.complete(Thread.currentThread().getContextClassLoader());
          WebServer.sendResponse(exchange, HTTP_OK, "text/plain", "done");
        };

    try (WebServer server = startWithLoader(projectLoader, handler)) {
      URI.create(server.url()).toURL().openStream().close();
    }

    assertThat(handlerLoader).isCompletedWithValue(projectLoader);
  }

  private static WebServer startWithLoader(ClassLoader loader, HttpHandler handler)
      throws IOException {
    Thread thread = Thread.currentThread();
    ClassLoader previous = thread.getContextClassLoader();
    thread.setContextClassLoader(loader);
    try {
      return new WebServer(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), handler);
    } finally {
      thread.setContextClassLoader(previous);
    }
  }
}
