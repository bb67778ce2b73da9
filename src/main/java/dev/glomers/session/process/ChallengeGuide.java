package dev.glomers.session.process;

import dev.glomers.output.terminal.Console;
import dev.glomers.output.terminal.Layout;
import dev.glomers.part.Part;
import dev.glomers.sweep.Sweep;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Guides a user through the parts of one challenge, such as 3a to 3e. It lists the parts that the
 * user's program has passed, and gives a hint for the first part that failed.
 */
final class ChallengeGuide {
  /**
   * The guidance for one part.
   *
   * @param goal the property that passing the part demonstrates
   * @param hint a question that leads toward the solution without revealing it
   */
  private record Lesson(String goal, String hint) {}

  private static final Map<String, Lesson> LESSONS_BY_PART =
      Map.ofEntries(
          lesson(
              "3a-broadcast",
              "a single node stores the broadcast values",
              "There are three request types. Which of them must store state that a later request"
                  + " reads?"),
          lesson(
              "3b-broadcast",
              "values reach all nodes",
              "A client sends each value to only one node. How do the other nodes receive the"
                  + " value, and what stops them from forwarding it forever?"),
          lesson(
              "3c-broadcast",
              "values reach all nodes after a partition heals",
              "The network drops messages silently. How could the sender find out that a message"
                  + " was lost?"),
          lesson(
              "3d-broadcast",
              "25 nodes broadcast with low latency and few messages",
              "A hop takes 100 ms. How many hops does the latency limit allow, and how many links"
                  + " do 25 nodes need for that?"),
          lesson(
              "3e-broadcast",
              "25 nodes broadcast with even fewer messages",
              "This part allows a higher latency. If a node waits before it forwards a value, what"
                  + " else arrives in the meantime?"),
          lesson(
              "5a-kafka",
              "a single node stores the logs",
              "A poll names a start offset. What must be true of every message between that offset"
                  + " and the last message in the reply?"),
          lesson(
              "5b-kafka",
              "two nodes agree on the logs",
              "Two nodes receive a send for the same key at the same moment. Who decides which"
                  + " message gets the lower offset?"),
          lesson(
              "5c-kafka",
              "the same test as 5b; try to lower msgs/op",
              "This test is the same as 5b, which passed, so the bug is intermittent. What happens"
                  + " if two requests overlap?"),
          lesson(
              "6a-txn",
              "a single node runs transactions",
              "What should a read return after a write to the same key in the same transaction?"
                  + " What should it return for a key that was never written?"),
          lesson(
              "6b-txn",
              "writes replicate, and both nodes stay available",
              "Two nodes both write the same key during a partition. How do they agree on one"
                  + " value after the partition heals?"),
          lesson(
              "6c-txn",
              "no transaction reads another's uncommitted writes",
              "At which moment may other transactions first see a transaction's writes?"));

  private ChallengeGuide() {}

  private static Map.Entry<String, Lesson> lesson(String part, String goal, String hint) {
    return Map.entry(part, new Lesson(goal, hint));
  }

  /**
   * Prints the status of each part, followed by a hint if a part failed.
   *
   * @param sweeps the results in the order of the parts; only the last sweep may have failed
   */
  static void printProgress(List<Part> parts, List<Sweep> sweeps, Console out) {
    Sweep lastSweep = sweeps.get(sweeps.size() - 1);
    Part lastPart = lastSweep.testCase().part();
    int passedCount = lastSweep.passed() ? parts.size() : parts.indexOf(lastPart);
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < parts.size(); i++) {
      String name = parts.get(i).name();
      Lesson lesson = LESSONS_BY_PART.get(name);
      String goal = lesson == null ? "" : ": " + lesson.goal;
      String status = "%-7s  ".formatted(status(i, passedCount));
      lines.addAll(Layout.current().paragraph(status, name + goal));
    }
    out.printSection(lines);
    Lesson lastLesson = LESSONS_BY_PART.get(lastPart.name());
    if (!lastSweep.passed() && lastLesson != null) {
      out.printSection(Layout.current().paragraph("Hint:  ", lastLesson.hint));
    }
  }

  private static String status(int partIndex, int passedCount) {
    if (partIndex < passedCount) {
      return "passed";
    }
    return partIndex == passedCount ? "FAILED" : "not run";
  }
}
