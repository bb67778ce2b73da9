package dev.glomers.gossip;

import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.RpcException;

/**
 * Refuses an item that a node could not read again from a message, a journal or a stored chunk. A
 * log has no gaps, so such an item would block all later items of its log.
 */
final class ItemLimits {
  /** A node reads lines of up to 64 MiB, and other items may fill 1 MiB of the same message. */
  static final int MAX_MEBIBYTES = 62;

  /** A node reads 10,000 levels of nesting, and a message wraps an item in fewer than ten. */
  static final int MAX_DEPTH = 9_990;

  private ItemLimits() {}

  static void check(Json item) {
    if (item.length() > (MAX_MEBIBYTES << 20)) {
      throw refusal("is larger than " + MAX_MEBIBYTES + " MiB");
    }
    if (item.length() > MAX_DEPTH && depthOf(item.toString()) > MAX_DEPTH) {
      throw refusal("is nested more than " + MAX_DEPTH + " levels deep");
    }
  }

  private static RpcException refusal(String reason) {
    return new RpcException(
        ErrorCode.MALFORMED_REQUEST, "the write cannot be replicated, because it " + reason);
  }

  private static int depthOf(String json) {
    int depth = 0;
    int maxDepth = 0;
    boolean isInString = false;
    for (int i = 0; i < json.length(); i++) {
      char character = json.charAt(i);
      if (character == '\\') {
        i++; // The escaped character may be a quote.
      } else if (character == '"') {
        isInString = !isInString;
      } else if (!isInString && (character == '[' || character == '{')) {
        depth++;
        maxDepth = Math.max(maxDepth, depth);
      } else if (!isInString && (character == ']' || character == '}')) {
        depth--;
      }
    }
    return maxDepth;
  }
}
