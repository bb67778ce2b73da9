package dev.glomers.guest;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class StderrErrorsTest {
  private static List<StderrErrors.Report> errorsIn(String stderr) {
    StderrErrors errors = new StderrErrors();
    return stderr.lines().flatMap(line -> errors.accept(line).stream()).toList();
  }

  @Test
  void pythonThreadReportsOneErrorWithItsInnermostFrames() {
    List<StderrErrors.Report> errors =
        errorsIn(
            """
            Exception in thread Thread-3 (serve):
            Traceback (most recent call last):
              File "threading.py", line 1045, in _bootstrap_inner
                self.run()
              File "threading.py", line 982, in run
                self._target()
              File "node.py", line 10, in serve
                value = state["total"]
                        ~~~~~^^^^^^^^^
            KeyError: 'total'
            """);
    assertThat(errors)
        .extracting(StderrErrors.Report::headline)
        .containsExactly("KeyError: 'total'");
    assertThat(errors.get(0).frames())
        .hasSize(4)
        .endsWith("File \"node.py\", line 10, in serve", "value = state[\"total\"]");
  }

  @Test
  void framesThatFollowAnErrorBelongToItUntilAnOrdinaryLine() {
    List<StderrErrors.Report> errors =
        errorsIn(
            """
            TypeError: x is undefined
                at read (node.js:7:3)
            received a message
                with details
            """);
    assertThat(errors)
        .singleElement()
        .extracting(StderrErrors.Report::frames)
        .isEqualTo(List.of("at read (node.js:7:3)"));
  }

  @Test
  void coroutineThatNeverRanIsAnErrorAtTheLineThatCreatedIt() {
    StderrErrors.Report error =
        errorsIn("node.py:12: RuntimeWarning: coroutine 'gossip' was never awaited").get(0);

    assertThat(error.headline()).isEqualTo("RuntimeWarning: coroutine 'gossip' was never awaited");
    assertThat(error.frames()).containsExactly("node.py:12:");
  }

  @Test
  void rustPanicIsJoinedWithTheReasonOnItsNextLine() {
    assertThat(errorsIn("thread 'worker' panicked at src/main.rs:4:9:\nindex out of bounds"))
        .extracting(StderrErrors.Report::headline)
        .containsExactly("thread 'worker' panicked at src/main.rs:4:9: index out of bounds");
  }

  @Test
  void ordinaryLogLinesAreNoErrors() {
    assertThat(errorsIn("Received {\"type\":\"error\"}\nretrying after error: timeout\nready"))
        .isEmpty();
  }
}
