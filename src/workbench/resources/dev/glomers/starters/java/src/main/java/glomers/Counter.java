package glomers;

import glomers.Node.Message;
import java.io.IOException;

/** Solves challenge 4: it keeps a counter that all nodes share. */
public final class Counter {
  // new Store(node, "seq-kv") is a client of the store, with read, write and cas.
  private final Node node;

  private Counter(Node node) {
    this.node = node;
  }

  public static void main(String[] args) throws IOException {
    new Counter(new Node()).run();
  }

  private void run() throws IOException {
    node.on("add", this::add);
    node.on("read", this::read);
    node.run();
  }

  // The request has "delta", an integer that is not negative. Reply with add_ok.
  private void add(Message request) {
    // TODO
    throw new RpcException(RpcException.NOT_SUPPORTED, "add is not implemented yet");
  }

  // The request has no fields. Reply with read_ok and "value", the sum of the deltas that all nodes
  // have received.
  private void read(Message request) {
    // TODO
    throw new RpcException(RpcException.NOT_SUPPORTED, "read is not implemented yet");
  }
}
