package glomers;

import glomers.Node.Message;
import java.io.IOException;

/** Solves challenge 1: it returns each request's payload. */
public final class Echo {
  private final Node node;

  private Echo(Node node) {
    this.node = node;
  }

  public static void main(String[] args) throws IOException {
    new Echo(new Node()).run();
  }

  private void run() throws IOException {
    node.on("echo", this::echo);
    node.run();
  }

  // The request has "echo", any JSON value. Reply with echo_ok and the same "echo".
  //
  // To decode a request, and to reply to it:
  //
  //     String name = request.field("name", String.class); // or Object.class, for any JSON
  //     node.reply(request, java.util.Map.of("type", "greet_ok", "text", "Hello, " + name));
  private void echo(Message request) {
    // TODO
    throw new RpcException(RpcException.NOT_SUPPORTED, "echo is not implemented yet");
  }
}
