package glomers;

import glomers.Node.Message;
import java.io.IOException;

/** Solves challenge 6: it runs transactions on registers, even during a partition. */
public final class Txn {
  // A handler keeps its thread until it returns, so handlers that wait for the end of a partition
  // pile up threads. Long waits belong in a task of node.every, which uses one thread at a time.
  private final Node node;

  private Txn(Node node) {
    this.node = node;
  }

  public static void main(String[] args) throws IOException {
    new Txn(new Node()).run();
  }

  private void run() throws IOException {
    node.on("txn", this::txn);
    node.run();
  }

  // The request has "txn", a list of reads and writes such as [["r", 1, null], ["w", 2, 9]]. Reply
  // with txn_ok and "txn", the same list with the result of each read filled in. A key that was
  // never written reads as null.
  private void txn(Message request) {
    // TODO
    throw new RpcException(RpcException.NOT_SUPPORTED, "txn is not implemented yet");
  }
}
