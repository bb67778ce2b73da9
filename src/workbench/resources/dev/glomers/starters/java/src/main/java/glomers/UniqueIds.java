package glomers;

import glomers.Node.Message;
import java.io.IOException;

/** Solves challenge 2: it generates IDs that are unique in the whole cluster. */
public final class UniqueIds {
  // node.id() is the name of this node, and node.nodeIds() lists all nodes.
  private final Node node;

  private UniqueIds(Node node) {
    this.node = node;
  }

  public static void main(String[] args) throws IOException {
    new UniqueIds(new Node()).run();
  }

  private void run() throws IOException {
    node.on("generate", this::generate);
    node.run();
  }

  // The request has no fields. Reply with generate_ok and "id", a string that no other reply of any
  // node has.
  private void generate(Message request) {
    // TODO
    throw new RpcException(RpcException.NOT_SUPPORTED, "generate is not implemented yet");
  }
}
