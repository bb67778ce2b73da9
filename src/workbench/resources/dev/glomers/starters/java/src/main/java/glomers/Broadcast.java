package glomers;

import glomers.Node.Message;
import java.io.IOException;

/** Solves challenge 3: it spreads each value to all nodes. */
public final class Broadcast {
  // Each handler runs in its own thread, so guard shared state with a lock. node.send and node.rpc
  // reach other nodes, and node.every runs a periodic task. Release the lock before node.rpc, or
  // two nodes can wait for each other until the timeout. A synchronized method holds its lock until
  // it returns.
  private final Node node;

  private Broadcast(Node node) {
    this.node = node;
  }

  public static void main(String[] args) throws IOException {
    new Broadcast(new Node()).run();
  }

  private void run() throws IOException {
    node.on("topology", this::topology);
    node.on("broadcast", this::broadcast);
    node.on("read", this::read);
    node.run();
  }

  // The request has "topology", a map from each node to a list of suggested neighbors. Reply with
  // topology_ok.
  private void topology(Message request) {
    // TODO
    throw new RpcException(RpcException.NOT_SUPPORTED, "topology is not implemented yet");
  }

  // The request has "message", an integer that every node must eventually list. Reply with
  // broadcast_ok.
  private void broadcast(Message request) {
    // TODO
    throw new RpcException(RpcException.NOT_SUPPORTED, "broadcast is not implemented yet");
  }

  // The request has no fields. Reply with read_ok and "messages", the list of all integers that
  // this node holds, in any order.
  private void read(Message request) {
    // TODO
    throw new RpcException(RpcException.NOT_SUPPORTED, "read is not implemented yet");
  }
}
