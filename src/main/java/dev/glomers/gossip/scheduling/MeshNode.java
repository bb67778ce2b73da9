package dev.glomers.gossip.scheduling;

import java.time.Duration;

/**
 * The role of every node in a mesh. The node sends new items directly to all peers when the oldest
 * unsent item has waited for one interval.
 */
final class MeshNode extends Role {
  MeshNode(String self, SchedulingConfig config) {
    super(self, config);
  }

  @Override
  Duration sendTime(Duration deadline, Duration now) {
    return deadline;
  }
}
