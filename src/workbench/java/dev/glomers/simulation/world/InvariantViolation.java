package dev.glomers.simulation.world;

import dev.glomers.history.Evidence;
import dev.glomers.history.Operation;
import dev.glomers.simulation.network.Packet;
import java.util.List;

/**
 * The evidence that an invariant which a node states about its own state did not hold.
 *
 * @param node the ID of the node, or {@link #SIMULATOR} for an invariant of the simulator itself
 * @param timeNanos the time of the failed check, since the start of the run
 * @param invariant the invariant that did not hold, with the offending values
 * @param precedingEvent the event that a node had handled just before the check
 */
public record InvariantViolation(
    String node, long timeNanos, BrokenInvariant invariant, NodeEvent precedingEvent)
    implements Evidence {
  /** Takes the place of a node ID if the broken invariant is one of the simulator's own. */
  static final String SIMULATOR = "the simulator";

  @Override
  public String summary() {
    return "%s broke an invariant at %.6f s, after %s: %s"
        .formatted(node, timeNanos / 1e9, precedingEvent.description(), invariant.description());
  }

  @Override
  public List<Operation> operations() {
    return List.of();
  }

  /** An invariant that did not hold. There is one record for each kind that a node can state. */
  public sealed interface BrokenInvariant {
    String description();
  }

  /** A condition that must always hold was false. */
  record ConditionFalse(String condition) implements BrokenInvariant {
    @Override
    public String description() {
      return "it is false that " + condition;
    }
  }

  /** A number that must never decrease within an incarnation of a node decreased. */
  record NumberDecreased(String name, long previous, long current) implements BrokenInvariant {
    @Override
    public String description() {
      return name + " fell from " + previous + " to " + current;
    }
  }

  /** Two live nodes hold different items at the same index of a replicated sequence. */
  record SequencesDiverged(Object sequence, int index, Object item, Object otherNodesItem)
      implements BrokenInvariant {
    @Override
    public String description() {
      return "item %d of %s is %s, but another node has %s there"
          .formatted(index, sequence, item, otherNodesItem);
    }
  }

  /** A node contradicted a value that some node had declared final. */
  record FinalValueChanged(Object name, Object finalValue, Object newValue)
      implements BrokenInvariant {
    @Override
    public String description() {
      return "%s is %s, but it had been declared final as %s".formatted(name, newValue, finalValue);
    }
  }

  /** A node believes that a peer holds more items of a replicated sequence than the peer does. */
  record PeerOverestimated(String peer, Object sequence, long assumedLength, int length)
      implements BrokenInvariant {
    @Override
    public String description() {
      return "the node assumes that %s has %d items of %s, but %s has only %d"
          .formatted(peer, assumedLength, sequence, peer, length);
    }
  }

  /** An event after which a node's invariants are checked. */
  public sealed interface NodeEvent {
    /** Returns a phrase for people that can follow the word "after". */
    String description();
  }

  /** The node handled a message. */
  record MessageReceived(Packet packet) implements NodeEvent {
    @Override
    public String description() {
      return "the delivery of " + packet.message();
    }
  }

  /** The node ran the task of one of its timers. */
  record TimerFired() implements NodeEvent {
    @Override
    public String description() {
      return "a timer fired";
    }
  }

  /** A unit test requested a check of the node's invariants. */
  public record CheckRequested() implements NodeEvent {
    @Override
    public String description() {
      return "the test requested a check";
    }
  }
}
