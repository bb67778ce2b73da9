package dev.glomers.simulation.diagnosis.failure;

import dev.glomers.simulation.diagnosis.Phrases;
import dev.glomers.simulation.network.ThreadDump.Activity;
import dev.glomers.simulation.network.ThreadDump.Stack;
import java.util.ArrayList;
import java.util.List;

/** The goroutines that were doing the same thing at the same line, the oldest first. */
record StackGroup(List<Stack> stacks) {
  Stack oldest() {
    return stacks.get(0);
  }

  int size() {
    return stacks.size();
  }

  Activity activity() {
    return oldest().activity();
  }

  /** Returns a phrase such as "3 goroutines waiting for a lock in main.add at main.go:45". */
  String describe() {
    String activity =
        switch (activity()) {
          case WAITS_FOR_LOCK -> "waiting for a lock";
          case WAITS_FOR_REPLY -> "waiting for a reply";
          case WAITS_TO_SEND -> "waiting to send on a channel";
          case WAITS_TO_RECEIVE -> "waiting to receive from a channel";
          case WAITS_ON_NIL_CHANNEL -> "waiting on a nil channel";
          case WAITS_FOR_THREADS -> "waiting for a WaitGroup";
          case SLEEPS -> "sleeping";
          case RUNS -> "running";
        };
    String noun = oldest().isHandler() ? "handler" : "goroutine";
    return "%s %s in %s"
        .formatted(Phrases.count(stacks.size(), noun), activity, oldest().frames().get(0));
  }

  List<String> lines() {
    List<String> lines = new ArrayList<>(List.of(describe()));
    oldest().frames().stream().skip(1).forEach(frame -> lines.add("  called by " + frame));
    return lines;
  }

  /** Returns what to look for if the goroutines should not be where they are. */
  String remedy() {
    return switch (activity()) {
      case WAITS_FOR_LOCK ->
          "Look for a path that takes this lock and does not release it, such as a return or a"
              + " continue before Unlock, and for a path that takes it twice.";
      case WAITS_FOR_REPLY ->
          "SyncRPC and the calls of a store wait until their context ends, so give each attempt a"
              + " context with a timeout.";
      case WAITS_TO_SEND ->
          "Check that some goroutine keeps receiving from that channel, and cannot block itself.";
      case WAITS_TO_RECEIVE ->
          "Check that every path sends to that channel as often as this line receives from it, also"
              + " after an error or a lost message.";
      case WAITS_ON_NIL_CHANNEL ->
          "A nil channel blocks forever: assign the result of make to that variable.";
      case WAITS_FOR_THREADS ->
          "Check that every path calls Done once for each Add, also after an error or a lost"
              + " message.";
      case SLEEPS, RUNS -> "Check the condition that should end the loop around that line.";
    };
  }
}
