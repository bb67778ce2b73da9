package dev.glomers.simulation.cause;

import dev.glomers.simulation.workload.Anomaly;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What an anomaly means and what usually brings it about, where the messages tell no more. */
final class Meanings {
  /**
   * Kinds | text in the anomaly | meaning | remedy. The first row that fits counts. Without a
   * meaning, the anomaly's own first line is plain enough.
   */
  private static final String TABLE =
      """
      ended | concurrent map | | Go's library runs handlers at the same time: guard the map with a
        mutex, also while it is read or sent.
      ended | nil map | | Create the map with make before you write to it.
      ended | interface conversion | | In Go, JSON numbers arrive as float64, lists as []any and
        missing fields as nil: decode the body into a struct.
      ended | No handler for.*_ok" | | That is the answer to a message without a msg_id: send it with
        RPC instead of Send, or do not answer it.
      ended | No handler for | | Give it a handler for this type, or test the part that it is for.
      ended | unknown variant|missing field | | Its types must fit every message that it gets, replies
        and errors too.
      ended | No such file|Cannot find module | | A node starts in the directory for temporary files:
        name files by absolute paths.
      ended | exit status 0 | | A node must go on reading stdin, line by line, until it is stopped.
      ended | | | --log-stderr shows all that it wrote.
      not-a-message | our limit | | Send less data in one message.
      not-a-message | part of a JSON object | | Write each message on one line, without indentation,
        and under a lock if several threads write.
      not-a-message | byte-order mark | | Write UTF-8 without that mark.
      not-a-message | an empty line | | End each message with one newline, not two.
      not-a-message | not JSON from | | Write messages with a JSON library, and under a
        lock if several threads write.
      not-a-message | not JSON|not a JSON object | | stdout is for messages only: write logs to stderr.
      not-a-message | a message of|src: not | | src must be the node_id from init: send nothing before
        init has come.
      not-a-message | wrote to | | dest must be one of the node_ids from init, which begin at n0, the
        src of a request, or a store such as seq-kv.
      not-a-message | | | A message has src, dest and body, in lower case; all else belongs in the body.
      ignored-text | | | Write a message and its newline in one step, under a lock.
      late-answer | answer to init | | Answer init once. Go's library does it for you, so a handler of
        init must not reply.
      late-answer | had its answer | | Answer each request once.
      late-answer | | | Answer within the client's time, or not at all.
      closed-stdout | | | Keep stdout open as long as the node runs.
      deaf | | | Keep reading stdin while handlers wait.
      no-init | without a newline | | End each message with a newline.
      no-init | has not answered | | Does it flush stdout after each line? Does it read stdin line by
        line, not to its end, and answer init with init_ok?
      no-init no-set-up malformed-reply | not \\w+_ok | | The type of a reply is that of its request
        with _ok at the end.
      no-set-up malformed-reply | not in the protocol | | Leave that field out, or check its spelling:
        build a new body for the reply instead of changing the request's.
      no-set-up malformed-reply | : missing | | The reply needs this field, even if it is 0 or empty
        (in Go: a capital letter, a json tag, no omitempty).
      no-set-up malformed-reply | | | Give the field the form that the challenge shows.
      wrong-echo | | A node did not send back what it was sent. | Copy echo from the request into the
        reply, unchanged.
      duplicate-elements | | A list has an element twice. | Is a repeated message applied again?
      duplicate | twice in one read | A read has the same value twice. | A value may reach a node more
        than once: keep the values in a set, and check and add under one lock.
      duplicate | at two offsets | One message of a log was shown at two offsets. | Do send and poll
        count offsets alike, on every node? Is a repeated message appended again?
      phantom | | A read has a value that no client had added. | Are values kept as they came, not as
        strings or fractions? Does a list begin with zeros?
      refused G1a dirty-update | | A node refused a write with an error, and yet it took effect. |
        Change nothing until the write is sure to succeed.
      never-added | | A read shows a sum that the adds cannot give. | Is an add counted twice?
      never-written | nobody wrote 0 | A node answered 0 for a key, but nobody had written 0. | Answer
        null for a key that has no value.
      never-written never-sent | | A read has a value that nobody wrote to that key. | Are keys, or
        offsets and values, mixed up?
      poll-skip int-poll-skip lost-write | poll | A poll skipped a message of the log. | A poll must
        begin at the offset that is asked for, not after it, and stop before a message that the node
        does not have yet.
      nonmonotonic-poll | | A poll has messages from before the offset that was asked for. | Begin at
        that offset, and show each message with the offset that its send was given.
      int-nonmonotonic-poll | | The offsets in one poll do not ascend. | Sort them, and show each once.
      nonmonotonic-send inconsistent-offsets | | A log's offsets are not given out once each, in
        order. | Do send and poll count offsets alike, on every node?
      unseen unreached | | The last polls lack a message whose send was acknowledged. | Does a poll
        go on past a gap in the offsets, up to the last message, also to those sent to other nodes?
      commit-skip | | A committed offset lies beyond a message that no poll had shown. | Is 0 listed for
        a key without a commit? Leave such keys out.
      commit-beyond | | A node lists an offset as committed that no client had committed.
        | List what commit_offsets was given, not the end of the log, and leave other keys out.
      commit-went-back | | A committed offset went back. | Keep one offset for each key, the same for all
        clients, which only grows: a commit must not lower or drop any, nor may a kill.
      lost-commit | | A node does not know of a commit that was acknowledged. | Do commits reach all
        nodes, and does the greatest offset win?
      internal future-read | | A read does not fit the earlier steps of its own transaction. | Carry
        out the steps in their order, each seeing those before it, and let nothing else write meanwhile.
      G1b fractured-read | | A transaction saw a part of another one. | Apply all writes of a
        transaction in one step, on other nodes too.
      G0 cyclic-versions incompatible-order | | Writes took effect in different orders for different
        keys or nodes. | Give transactions one order on which all nodes agree.
      G1c | | Transactions saw each other's writes in a circle. | Show a transaction's writes only once
        it has ended.
      lost-update | | Two transactions read the same value, and both replaced it. | One of them must
        wait for the other, or fail.
      G G2 | | No order of the transactions explains what they read. | Can a transaction run on
        a state that lacks one which has ended?
      read-your-writes causal went-back | | A client read something older than what it knew already. |
        Can an older state replace a newer one?
      nonlinearizable nonlinearizable-refusal
        | | A node answered with a value that the key cannot have had at that time. |
        Does it answer from its own copy, or before a majority has the write?
      lost missing lost-write lost-append lost-add | | An acknowledged write is gone. | Does it reach
        all nodes, and can an older state replace it?
      diverged wrong-sum | | The nodes do not agree at the end. | Does each write reach all nodes, and
        count once?
      """;

  private Meanings() {}

  static Cause of(Anomaly anomaly) {
    List<String> lines = Stream.of(anomaly.words().split("\n")).map(String::strip).toList();
    // G stands for the many cycles with a longer name, such as G1c-realtime.
    for (String kind : List.of(anomaly.kind(), anomaly.kind().replaceFirst("^G.*-.*", "G"))) {
      for (String row : TABLE.replace("\n  ", " ").split("\n")) {
        String[] cells = row.split(" \\|", -1);
        if (List.of(cells[0].split(" ")).contains(kind)
            && Pattern.compile(cells[1].strip()).matcher(anomaly.words()).find()) {
          return cells[2].isEmpty()
              ? quoted(anomaly, lines, cells[3].strip())
              : new Cause(anomaly.kind(), cells[2].strip(), cells[3].strip(), lines);
        }
      }
    }
    return quoted(anomaly, lines, "");
  }

  private static Cause quoted(Anomaly anomaly, List<String> lines, String remedy) {
    // Go's library quotes the whole message, of which only the type matters.
    String what =
        lines
            .get(0)
            .replaceFirst("^[\\d.]+ s: ", "")
            .replaceFirst(
                "; its last .*No handler for .*?\"type\": ?(\"\\w*\").*", ": no handler for $1");
    return new Cause(anomaly.kind(), what, remedy, lines.subList(1, lines.size()));
  }
}
