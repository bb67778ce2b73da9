package dev.glomers.guest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.part.OfficialTest;
import dev.glomers.part.TestOption;
import dev.glomers.protocol.Json;
import dev.glomers.protocol.Message;
import dev.glomers.simulation.Intervention;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.Tests;
import dev.glomers.simulation.fault.Fault;
import dev.glomers.simulation.fault.NodeKind;
import dev.glomers.simulation.network.Clock;
import dev.glomers.simulation.network.Packet;
import dev.glomers.simulation.world.Platform;
import dev.glomers.simulation.world.ServerNode;
import dev.glomers.simulation.world.World;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the restart of a program, with an echo node that runs on the virtual clock. */
class ProgramNodeTest {
  private static final OfficialTest ECHO =
      Tests.of("echo", 1, 5, 20, 0).but().concurrency("50").build();

  private final List<String> requestsBeforeInitOk = new ArrayList<>();
  private int pausesBeforeInitOk;
  private boolean isLenient;
  private boolean hangsBeforeInitOk;
  private int storeReplyCount;

  record Echo(Json echo) {}

  /** Answers each request at once, and the {@code init} of a restart after a delay. */
  private final class EchoNode extends ProgramNode {
    private final Duration restartTime;
    private boolean hasAnsweredInit;

    EchoNode(String id, World world, Duration restartTime) {
      super(id, world, MAELSTROM_INIT_TIMEOUT);
      this.restartTime = restartTime;
    }

    @Override
    protected void writeToStdin(Packet packet, byte[] line) {
      Message request = packet.message();
      if (request.inReplyTo() != null) {
        storeReplyCount++;
        return;
      }
      if (request.type().equals("echo")) {
        if (hangsBeforeInitOk && !hasAnsweredInit) {
          return;
        }
        if (!hasAnsweredInit) {
          requestsBeforeInitOk.add(request.src());
        }
        reply(request, ",\"echo\":" + request.body(Echo.class).echo());
        return;
      }
      int incarnation = startCount();
      world
          .clock()
          .after(
              incarnation == 1 ? 0 : restartTime.toNanos(),
              () -> {
                if (isAlive() && incarnation == startCount()) {
                  hasAnsweredInit = true;
                  reply(request, "");
                  if (incarnation == 1) {
                    write(
                        "{'src':'n0','dest':'lin-tso','body':{'type':'ts','msg_id':1}}"
                            .replace('\'', '"'));
                  }
                }
              });
    }

    private void reply(Message request, String fields) {
      String text =
          "{\"src\":\"n0\",\"dest\":\"%s\",\"body\":{\"type\":\"%s_ok\",\"in_reply_to\":%d%s}}"
              .formatted(request.src(), request.type(), request.msgId(), fields);
      write(text);
    }

    private void write(String text) {
      handleStdoutLine(StdoutLine.of(new LineSplitter.Line(text, false)));
    }

    @Override
    protected boolean hasLenientRestarts() {
      return isLenient;
    }

    @Override
    protected void startProgram() {
      hasAnsweredInit = false;
    }

    @Override
    protected void pauseProgram() {
      pausesBeforeInitOk += hasAnsweredInit ? 0 : 1;
    }

    @Override
    protected void onResume() {}

    @Override
    protected void onKill() {}

    @Override
    protected String unterminatedLine() {
      return "";
    }

    @Override
    protected List<String> lastStderrLines() {
      return List.of();
    }
  }

  private Run run(OfficialTest test, int restartSeconds, String... interventions) {
    Platform platform =
        new Platform() {
          @Override
          public Clock clock() {
            return new Clock();
          }

          @Override
          public ServerNode node(String id, World world) {
            return new EchoNode(id, world, Duration.ofSeconds(restartSeconds));
          }

          @Override
          public List<String> faults() {
            return Fault.idsFor(NodeKind.PROCESS);
          }
        };
    return Simulation.of(test, platform)
        .with(Stream.of(interventions).map(Intervention::parse).toList())
        .run(1);
  }

  @Test
  void requestsReachARestartedProgramBeforeItsInitOk() {
    assertThat(run(ECHO, 2, "4 kill n0", "4.1 start n0").anomalies()).isEmpty();
    assertThat(requestsBeforeInitOk).isNotEmpty();
  }

  @Test
  void simpleOutagesLoseTheRequestsBeforeInitOk() {
    OfficialTest simple = ECHO.but().with(TestOption.SIMPLE_OUTAGES, true).build();
    assertThat(run(simple, 2, "4 kill n0", "12 start n0").anomalies()).isEmpty();
    assertThat(requestsBeforeInitOk).isEmpty();
  }

  @Test
  void replyToARedeliveredRequestSilencesTheProgramOnceItsClientHasClosed() {
    Run run = run(ECHO.but().concurrency("2").build(), 0, "4 kill n0", "12 start n0");
    assertThat(run.gravestAnomaly().toString())
        .contains("late-answer", "echo, which was redelivered");
  }

  @Test
  void lateInitOkSilencesTheProgram() {
    Run run = run(ECHO, 11, "4 kill n0", "4.1 start n0");
    assertThat(Tests.anomalyKinds(run)).doesNotContain("no-init");
    assertThat(run.gravestAnomaly().toString()).contains("late-answer", "after 10000 ms");
  }

  @Test
  void testGoesOnWithoutTheInitOkOfARestart() {
    assertThat(run(ECHO, 1000, "4 kill n0", "4.1 start n0").anomalies()).isEmpty();
  }

  @Test
  void restartThatNeverWritesAnythingIsReportedAtTheEnd() {
    hangsBeforeInitOk = true;
    Run run = run(ECHO, 1000, "4 kill n0", "4.1 start n0");
    assertThat(run.gravestAnomaly().kind()).isEqualTo("no-init");
  }

  @Test
  void lenientRestartGetsNoRequestBeforeItsFirstMessage() {
    isLenient = true;
    assertThat(run(ECHO, 2, "4 kill n0", "4.1 start n0").anomalies()).isEmpty();
    assertThat(requestsBeforeInitOk).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"false, 1", "true, 0"})
  void onlyALenientRestartIsSparedTheRepliesToItsPredecessor(boolean lenient, int replyCount) {
    isLenient = lenient;
    run(Tests.of("echo", 1, 0, 8, 2000), 0, "0.1 kill n0", "5 start n0");
    assertThat(storeReplyCount).isEqualTo(replyCount);
  }

  @Test
  void nemesisPausesNoProgramThatHasYetToAnswerInit() {
    OfficialTest test =
        Tests.of("echo", 1, 0.01, 200, 0, "kill", "pause").but().nemesisInterval(1).build();
    assertThat(run(test, 1).effects()).containsKey("pause: paused");
    assertThat(pausesBeforeInitOk).isZero();
  }
}
