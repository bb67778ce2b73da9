package glomers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Maelstrom's protocol: one JSON message on each line of stdin and stdout. Log to {@code
 * System.err}, because stdout is only for messages.
 *
 * <p>Each request's handler runs in its own thread, so shared state needs a lock. A body to send is
 * a map or a record, with a field {@code type}.
 */
final class Node {
  private static final ObjectMapper JSON = new ObjectMapper();

  /** A message that this node has received. */
  record Message(String src, JsonNode body) {
    String type() {
      return body.required("type").asText();
    }

    /** Decodes a field of the body. */
    <T> T field(String name, Class<T> type) {
      return JSON.convertValue(body.required(name), type);
    }

    /** Decodes a field of a generic type: {@code field("keys", new TypeReference<>() {})}. */
    <T> T field(String name, TypeReference<T> type) {
      return JSON.convertValue(body.required(name), type);
    }
  }

  private final BufferedReader in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
  private final PrintStream out = new PrintStream(System.out, true, UTF_8);
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Map<String, Consumer<Message>> handlers = new HashMap<>();
  private final AtomicLong lastMsgId = new AtomicLong();

  /** The RPCs that await a reply, by their {@code msg_id}. */
  private final Map<Long, CompletableFuture<Message>> pending = new ConcurrentHashMap<>();

  /** The messages that faster nodes sent before this node received {@code init}. */
  private final List<Message> early = new ArrayList<>();

  private final String id;
  private final List<String> nodeIds = new ArrayList<>();

  /** Waits for the {@code init} request, and answers it. */
  Node() throws IOException {
    Message message = readOrExit();
    while (!message.type().equals("init")) {
      early.add(message);
      message = readOrExit();
    }
    id = message.body().required("node_id").asText();
    message.body().required("node_ids").forEach(nodeId -> nodeIds.add(nodeId.asText()));
    reply(message, Map.of("type", "init_ok"));
  }

  String id() {
    return id;
  }

  /** Returns all nodes, including this one, in the same order at every node. */
  List<String> nodeIds() {
    return List.copyOf(nodeIds);
  }

  /** Registers the handler for the messages of one type. Call this method before {@link #run}. */
  void on(String type, Consumer<Message> handler) {
    handlers.put(type, handler);
  }

  /** Runs a task repeatedly, with a pause of {@code interval} before each run. */
  void every(Duration interval, Runnable task) {
    CompletableFuture.delayedExecutor(interval.toNanos(), NANOSECONDS, threads)
        .execute(
            () -> {
              try {
                task.run();
              } finally {
                every(interval, task);
              }
            });
  }

  /** Sends a message that needs no reply. The network may lose it. */
  void send(String dest, Object body) {
    try {
      out.println(JSON.writeValueAsString(Map.of("src", id, "dest", dest, "body", body)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Replies to a request. A message from {@link #send} has no msg_id, and gets no reply. */
  void reply(Message request, Object body) {
    if (request.body().has("msg_id")) {
      ObjectNode fields = JSON.valueToTree(body);
      send(request.src(), fields.set("in_reply_to", request.body().get("msg_id")));
    }
  }

  /**
   * Sends a request and blocks until its reply arrives, so call this method from a handler or a
   * periodic task.
   *
   * @throws RpcException for an error reply, or with the code {@link RpcException#TIMEOUT}, after
   *     which the request may or may not have taken effect
   */
  Message rpc(String dest, Object body, Duration timeout) {
    long msgId = lastMsgId.incrementAndGet();
    CompletableFuture<Message> future = new CompletableFuture<>();
    pending.put(msgId, future);
    try {
      ObjectNode fields = JSON.valueToTree(body);
      send(dest, fields.put("msg_id", msgId));
      Message reply = future.orTimeout(timeout.toNanos(), NANOSECONDS).join();
      if (reply.type().equals("error")) {
        throw new RpcException(reply.field("code", int.class), reply.body().path("text").asText());
      }
      return reply;
    } catch (CompletionException timedOut) {
      throw new RpcException(RpcException.TIMEOUT, dest + " timed out");
    } finally {
      pending.remove(msgId);
    }
  }

  /** Handles messages until stdin ends, and then exits. */
  void run() throws IOException {
    early.forEach(this::dispatch);
    while (true) {
      dispatch(readOrExit());
    }
  }

  private Message readOrExit() throws IOException {
    String line = in.readLine();
    if (line == null) {
      awaitLastHandlers();
      System.exit(0);
    }
    JsonNode message = JSON.readTree(line);
    return new Message(message.required("src").asText(), message.required("body"));
  }

  private void awaitLastHandlers() {
    threads.shutdown();
    try {
      if (!threads.awaitTermination(1, SECONDS)) {
        System.err.println("stdin has ended, but a handler has not");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void dispatch(Message message) {
    if (!message.body().has("in_reply_to")) {
      threads.execute(() -> handle(message));
      return;
    }
    // A reply that arrives after its RPC's timeout is dropped.
    CompletableFuture<Message> rpc = pending.get(message.body().get("in_reply_to").asLong());
    if (rpc != null) {
      rpc.complete(message);
    }
  }

  private void handle(Message request) {
    try {
      Consumer<Message> handler = handlers.get(request.type());
      if (handler == null) {
        throw new RpcException(RpcException.NOT_SUPPORTED, "no handler for " + request.type());
      }
      handler.accept(request);
    } catch (RpcException e) {
      System.err.println(request.type() + " from " + request.src() + " failed: " + e.text);
      reply(request, Map.of("type", "error", "code", e.code, "text", e.text));
    } catch (RuntimeException | Error e) {
      e.printStackTrace(System.err);
      reply(request, Map.of("type", "error", "code", RpcException.CRASH, "text", e.toString()));
    }
  }
}
