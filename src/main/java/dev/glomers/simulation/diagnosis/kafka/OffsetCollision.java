package dev.glomers.simulation.diagnosis.kafka;

import dev.glomers.simulation.diagnosis.Finding;
import dev.glomers.simulation.diagnosis.Mistake;
import dev.glomers.simulation.diagnosis.kafka.LogHistory.Send;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Two sends to one key with the same offset, in the order in which clients sent them. */
record OffsetCollision(Send first, Send second) {
  /** The number of collisions in which the rules look for a deeper reason. */
  private static final int MAX_EXAMINED = 20;

  /** Returns the first collisions among some sends. */
  static List<OffsetCollision> among(List<Send> sends) {
    Map<List<Object>, Send> latestByPlace = new HashMap<>();
    List<OffsetCollision> collisions = new ArrayList<>();
    for (Send send : sends) {
      Send earlier = latestByPlace.put(List.of(send.key(), send.offset()), send);
      if (earlier != null && collisions.size() < MAX_EXAMINED) {
        collisions.add(new OffsetCollision(earlier, send));
      }
    }
    return collisions;
  }

  String key() {
    return first.key();
  }

  long offset() {
    return first.offset();
  }

  boolean isAtOneNode() {
    return first.node().equals(second.node());
  }

  /** Adds the two sends to a finding that says why they collided. */
  Finding explainedBy(Finding reason) {
    String nodes = isAtOneNode() ? first.node() : first.node() + " and " + second.node();
    return reason
        .after(
            "%s gave out offset %d of key %s twice, to the messages %d and %d."
                .formatted(
                    nodes, offset(), key(), first.entry().message(), second.entry().message()))
        .citing(first.call().messages())
        .citing(second.call().messages());
  }

  /** Returns a finding that gives the reason for a collision. */
  static Finding reusedOffset(String reason, String remedy) {
    return Finding.of(Mistake.OFFSET_REUSED, reason).withRemedy(remedy);
  }
}
