package dev.glomers.simulation.diagnosis;

/**
 * The kinds of mistakes that the diagnosis can prove. Each constant names a behavior that shows in
 * a run, because the diagnosis never sees a node's code.
 */
public enum Mistake {
  /** The run proves no mistake, so the diagnosis only says what was observed. */
  UNPROVEN,

  /** A node exited, or wrote something that Maelstrom does not accept. */
  BREAKS_PROTOCOL,
  /** A simulated node broke an invariant that its own code declares. */
  BREAKS_INVARIANT,
  /** A reply has the wrong {@code dest} or {@code in_reply_to}. */
  MISADDRESSED_REPLY,
  /** An exception ended a handler, but not the process. */
  UNCAUGHT_EXCEPTION,
  /** A node never replies to one type of request. */
  NEVER_REPLIES,
  /** A node stopped replying, to all requests or to those of one type. */
  STUCK,
  /** A handler waits for the reply to a message that the network dropped. */
  WAITS_FOR_LOST_MESSAGE,
  /** A handler waits for a reply that the receiver never sends. */
  PEER_NEVER_REPLIES,
  /** Nodes wait for each other's replies in a cycle. */
  MUTUAL_WAIT,
  /** A handler makes so many round trips in a row that its client times out. */
  TOO_MANY_ROUND_TRIPS,
  /** A node keeps repeating a request that a store cannot accept. */
  HOPELESS_RETRY,
  /** So many handlers compete for one key that some of them starve. */
  CONTENTION,
  /** A node passes a store's error on to the client instead of handling it. */
  FORWARDED_STORE_ERROR,
  /** The nodes refuse all requests or all of one type, for example for lack of a leader. */
  REFUSES_REQUESTS,
  /** A node reports to the client that its handler has failed. */
  HANDLER_FAILED,

  /** The nodes send more messages than a limit allows, or than they can handle. */
  TOO_MANY_MESSAGES,
  /** A value takes longer to reach all nodes than a limit allows. */
  SLOW_PROPAGATION,

  /** A node does not share what its clients write. */
  NOT_REPLICATED,
  /** Nodes do exchange messages, but none that brings a certain value to a certain node. */
  VALUE_NOT_SENT,
  /** A dropped update is not sent again until it arrives. */
  NO_RETRY,
  /** A node received or stored a value, but its reads do not return it. */
  VALUE_NOT_RETURNED,
  /** Acknowledged data did not survive the kill of a node. */
  LOST_IN_KILL,
  /** One update took effect more than once. */
  APPLIED_TWICE,
  /** A reply holds something other than the value that was written. */
  GARBLED_VALUE,
  /** A write took effect although its client received a definite error. */
  REFUSED_WRITE_TOOK_EFFECT,
  /** A node decided an operation without an acknowledged write, or broke a safety rule of Raft. */
  DECIDES_WITHOUT_WRITE,
  /** A compare-and-set does not compare, or does not set, as it should. */
  CAS_DOES_NOT_COMPARE,
  /** Two nodes received the same two writes of a key, and each kept another one. */
  DIFFERENT_WINNERS,
  /** A node answered a read from an outdated copy in its own memory. */
  STALE_LOCAL_READ,

  /** A node trusted a stale reply of {@code seq-kv} or {@code lww-kv}. */
  STALE_STORE_READ,
  /** A read and a plain write replaced a change that had happened between the two. */
  LOST_UPDATE,
  /** A node acknowledged a write whose compare-and-set had been refused. */
  IGNORES_REFUSED_CAS,
  /** Two requests stored different data under one key that each took for new. */
  STORE_KEY_COLLISION,
  /** A node replaced data that may only grow with less. */
  OVERWRITES_NEWER_VALUE,

  /** Different nodes generate the same ids. */
  ID_LACKS_NODE,
  /** An id does not change from one request to the next. */
  ID_REUSED,
  /** Large integer ids lose their low bits in a double. */
  ID_ROUNDED,

  /** A counter's node stores less than its clients added. */
  ADDS_NOT_STORED,
  /** A counter's read leaves out the adds of some nodes. */
  PARTIAL_SUM,
  /** A counter's node merges totals in a way that loses concurrent adds. */
  WRONG_MERGE,
  /** A counter drops its negative adds or counts them with the wrong sign. */
  NEGATIVE_ADDS_MISCOUNTED,

  /** A send receives an offset that is not above all earlier ones of its key. */
  OFFSET_REUSED,
  /** A poll shows a message at another offset than its send was given. */
  OFFSETS_DISAGREE,
  /** A poll does not sort its entries. */
  POLL_UNORDERED,
  /** A poll begins or ends at the wrong entry, or leaves out an entry that its node had. */
  POLL_WRONG_RANGE,
  /** A poll continues past an offset whose message has not arrived yet. */
  POLL_PASSES_GAP,
  /** A node lists an offset that no client has committed. */
  LISTS_UNCOMMITTED_OFFSET,

  /** The steps of a transaction do not see each other in their order. */
  STEPS_OUT_OF_ORDER,
  /** A transaction sees the work of another transaction that has not finished. */
  NOT_ISOLATED
}
