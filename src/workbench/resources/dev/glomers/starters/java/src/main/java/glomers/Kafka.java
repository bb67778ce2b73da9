package glomers;

import glomers.Node.Message;
import java.io.IOException;

/** Solves challenge 5: it keeps an append-only log for each key. */
public final class Kafka {
  // From part 5b on, the nodes may share state in new Store(node, "lin-kv").
  private final Node node;

  private Kafka(Node node) {
    this.node = node;
  }

  public static void main(String[] args) throws IOException {
    new Kafka(new Node()).run();
  }

  private void run() throws IOException {
    node.on("send", this::send);
    node.on("poll", this::poll);
    node.on("commit_offsets", this::commitOffsets);
    node.on("list_committed_offsets", this::listCommittedOffsets);
    node.run();
  }

  // The request has "key", a string, and "msg", an integer to append to that key's log. Reply with
  // send_ok and "offset", the message's position in the log.
  private void send(Message request) {
    // TODO
    throw new RpcException(RpcException.NOT_SUPPORTED, "send is not implemented yet");
  }

  // The request has "offsets", such as {"k1": 2}. Reply with poll_ok and "msgs", each log from that
  // offset on, as pairs of offset and message: {"k1": [[2, 40], [3, 17]]}.
  private void poll(Message request) {
    // TODO
    throw new RpcException(RpcException.NOT_SUPPORTED, "poll is not implemented yet");
  }

  // The request has "offsets", such as {"k1": 3}. Reply with commit_offsets_ok.
  private void commitOffsets(Message request) {
    // TODO
    throw new RpcException(RpcException.NOT_SUPPORTED, "commit_offsets is not implemented yet");
  }

  // The request has "keys", such as ["k1"]. Reply with list_committed_offsets_ok and "offsets",
  // such as {"k1": 3}, which omits the keys without a commit.
  private void listCommittedOffsets(Message request) {
    // TODO
    throw new RpcException(
        RpcException.NOT_SUPPORTED, "list_committed_offsets is not implemented yet");
  }
}
