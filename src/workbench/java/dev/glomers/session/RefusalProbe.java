package dev.glomers.session;

import dev.glomers.part.OfficialTest;
import dev.glomers.part.TestOption;
import dev.glomers.protocol.JsonFields;
import dev.glomers.simulation.Intervention;
import dev.glomers.simulation.network.Trace;
import dev.glomers.workload.catalog.Workloads;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Tells a program that refuses a challenge from a program whose solution is broken. Either may
 * exit, throw, reply with an error or stay silent.
 *
 * <p>One run sends a request of the challenge. A second run sends a <em>control request</em>, which
 * has the same fields, but a type that no challenge has. The program refuses the challenge if it
 * reacts to both requests in the same way, which includes its log and its messages to peers and
 * stores.
 */
final class RefusalProbe {
  private static final long SEED = 1;
  private static final int SHORT_WAIT_SECONDS = 2;

  /** A client waits this long for a reply. */
  private static final int FULL_WAIT_SECONDS = 5;

  private final TestRunner.Factory program;
  private final OfficialTest test;
  private final Trace listener;

  /** Creates a probe for the workload and the number of nodes of a test. */
  RefusalProbe(TestRunner.Factory program, OfficialTest test, Trace listener) {
    this.program = program;
    this.test = test;
    this.listener = listener;
  }

  /**
   * Returns whether the program refuses the workload. A program that does not start refuses
   * nothing, and only the workloads of the challenges can be refused.
   */
  boolean isRefused() throws IOException {
    String request = Workloads.of(test).sampleRequest();
    if (request.isEmpty()) {
      return false;
    }
    String type =
        JsonFields.of(request).map(fields -> fields.get("type")).orElseThrow().as(String.class);
    Reaction reaction = send(request, SHORT_WAIT_SECONDS);
    if (!reaction.hasStarted() || reaction.acknowledges(type)) {
      return false;
    }
    // The protocol's own refusal needs no control. A starter's unsolved handlers reply with it.
    if (reaction.saysNotSupported()) {
      return true;
    }
    // The type keeps its length, so that a long quotation of either request is cut alike.
    String controlType = "z".repeat(type.length());
    String control = request.replaceFirst(type, controlType);
    Reaction refusal = send(control, SHORT_WAIT_SECONDS);
    Pattern types = Pattern.compile(type + "|" + controlType);
    Set<String> caused = reaction.activityWords();
    caused.removeIf(types.asPredicate().or(refusal.activityWords()::contains));
    if (!caused.isEmpty()) {
      // Timers log and send messages too. The request has caused a word only if the word recurs,
      // and if a longer run of the control request still lacks it.
      caused.retainAll(send(request, SHORT_WAIT_SECONDS).activityWords());
      caused.removeAll(send(control, FULL_WAIT_SECONDS).activityWords());
    }
    if (!reaction.wordsWithout(types).equals(refusal.wordsWithout(types))) {
      // On a busy machine, the short wait may have ended in the middle of a stack trace.
      reaction = reaction.isComplete() ? reaction : send(request, FULL_WAIT_SECONDS);
      refusal = refusal.isComplete() ? refusal : send(control, FULL_WAIT_SECONDS);
    }
    return caused.isEmpty() && reaction.wordsWithout(types).equals(refusal.wordsWithout(types));
  }

  /** Starts new nodes, and sends the first node a single request. */
  private Reaction send(String request, int waitSeconds) throws IOException {
    OfficialTest idleTest =
        OfficialTest.of("echo")
            .nodeCount(test.nodeCount())
            .rate(0)
            .timeLimit(waitSeconds)
            .with(TestOption.HEAL, "none")
            .build();
    Sender sender = new Sender(request);
    Reaction reaction = new Reaction();
    TestRunner runner =
        program.runner(simulation -> simulation.probing().directed(sender::connect));
    reaction.finish(runner.run(idleTest, SEED, Trace.all(listener, reaction, sender)));
    return reaction;
  }

  /** Sends a request as soon as the nodes have started. */
  private static final class Sender implements Trace {
    private final String request;
    private Consumer<Intervention> run = unused -> {};

    Sender(String request) {
      this.request = request;
    }

    void connect(Consumer<Intervention> run) {
      this.run = run;
    }

    @Override
    public void phase(long timeNanos, String name) {
      if (name.equals(MAIN_PHASE)) {
        run.accept(new Intervention(timeNanos, "ask", List.of("n0", request)));
      }
    }
  }
}
