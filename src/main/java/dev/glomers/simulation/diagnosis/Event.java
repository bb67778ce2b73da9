package dev.glomers.simulation.diagnosis;

import java.util.List;
import java.util.stream.Stream;

/** Something that happened in a run, and that a {@link Finding} cites as evidence. */
public interface Event {
  long timeNanos();

  /** Describes the event without its time. Lines after the first are details, such as frames. */
  List<String> describe();

  /** The kill of a node's process. */
  record Kill(long timeNanos, String node) implements Event {
    @Override
    public List<String> describe() {
      return List.of(node + " is killed");
    }
  }

  /** An exception or a panic that a node reported on its stderr while it kept running. */
  record LoggedError(long timeNanos, String node, String headline, List<String> frames)
      implements Event {
    @Override
    public List<String> describe() {
      return Stream.concat(Stream.of(node + " on stderr: " + headline), frames.stream()).toList();
    }
  }

  /** A fact that a rule has derived, such as the value that a store held at some time. */
  record Note(long timeNanos, String text) implements Event {
    @Override
    public List<String> describe() {
      return List.of(text);
    }
  }
}
