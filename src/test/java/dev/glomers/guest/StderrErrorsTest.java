package dev.glomers.guest;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StderrErrorsTest {
  private static final String RETHROWING_FRAME = "at glomers.Echo.echo(Echo.java:16)";

  /** An exception with more frames than a report shows. */
  private static final String FULL_WRAPPER =
      "java.lang.RuntimeException: echo failed\n" + ("\t" + RETHROWING_FRAME + "\n").repeat(5);

  private static final String CAUSE_IN_JACKSON =
      """
      Caused by: com.fasterxml.jackson.core.JsonParseException: Unexpected character
       at [Source: UNKNOWN; line: 1, column: 2]
      \tat com.fasterxml.jackson.core.JsonParser._constructError(JsonParser.java:2584)
      \t... 5 more
      """;

  private static List<StderrErrors.Report> errorsIn(String stderr) {
    StderrErrors errors = new StderrErrors();
    return stderr.lines().flatMap(line -> errors.accept(line).stream()).toList();
  }

  private static List<String> framesIn(String stderr) {
    List<StderrErrors.Report> errors = errorsIn(stderr);
    assertThat(errors).hasSize(1);
    return errors.get(0).frames();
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
  void framesOfTheJdkShrinkToTheMethodThatTheProgramCalled() {
    assertThat(
            framesIn(
                """
                java.lang.IndexOutOfBoundsException: Index 0 out of bounds for length 0
                \tat java.base/jdk.internal.util.Preconditions.outOfBounds(Preconditions.java:64)
                \tat java.base/jdk.internal.util.Preconditions.checkIndex(Preconditions.java:266)
                \tat java.base/java.util.Objects.checkIndex(Objects.java:361)
                \tat java.base/java.util.ArrayList.get(ArrayList.java:427)
                \tat glomers.Echo.echo(Echo.java:11)
                """))
        .containsExactly(
            "at java.base/java.util.ArrayList.get(ArrayList.java:427)",
            "at glomers.Echo.echo(Echo.java:11)");
  }

  @Test
  void framesOfJacksonAndOfTheJdkShrinkTogether() {
    assertThat(
            framesIn(
                """
                java.lang.NumberFormatException: For input string: "k"
                \tat java.base/java.lang.Integer.parseInt(Integer.java:668)
                \tat com.fasterxml.jackson.databind.ObjectMapper._convert(ObjectMapper.java:4730)
                \tat com.fasterxml.jackson.databind.ObjectMapper.convertValue(ObjectMapper.java:4673)
                \tat glomers.Echo.echo(Echo.java:11)
                """))
        .containsExactly(
            "at com.fasterxml.jackson.databind.ObjectMapper.convertValue(ObjectMapper.java:4673)",
            "at glomers.Echo.echo(Echo.java:11)");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\t... 3 more", "Caused by: java.io.IOException"})
  void framesOfTheJdkShrinkToTheFirstIfNoFrameFollows(String nextLine) {
    String trace =
        """
        java.util.concurrent.TimeoutException
        \tat java.base/java.util.concurrent.CompletableFuture$Timeout.run(CompletableFuture.java:2920)
        \tat java.base/java.lang.Thread.run(Thread.java:1583)
        """;

    assertThat(framesIn(trace + nextLine))
        .filteredOn(line -> line.startsWith("at "))
        .singleElement()
        .asString()
        .contains("CompletableFuture$Timeout.run");
  }

  @Test
  void wrappedExceptionShowsTheLineOfItsCause() {
    assertThat(
            framesIn(
                """
                java.util.concurrent.CompletionException: java.util.NoSuchElementException
                \tat java.base/java.util.concurrent.CompletableFuture.encodeThrowable(Unknown Source)
                \tat java.base/java.lang.Thread.run(Thread.java:840)
                Caused by: java.util.NoSuchElementException
                \tat java.base/java.util.Optional.get(Optional.java:143)
                \tat glomers.Echo.echo(Echo.java:11)
                \t... 1 more
                """))
        .endsWith(
            "Caused by: java.util.NoSuchElementException",
            "at java.base/java.util.Optional.get(Optional.java:143)",
            "at glomers.Echo.echo(Echo.java:11)",
            "... 1 more");
  }

  @Test
  void causeIsShownAfterAWrapperThatFillsTheReport() {
    assertThat(
            framesIn(
                FULL_WRAPPER
                    + """
                    Caused by: java.lang.NullPointerException
                    \tat java.base/java.util.Objects.requireNonNull(Objects.java:209)
                    \tat java.base/java.util.Map.of(Map.java:1373)
                    \tat glomers.Echo.echo(Echo.java:14)
                    \tat glomers.Echo.lambda$main$0(Echo.java:9)
                    \t... 5 more
                    """))
        .containsExactly(
            RETHROWING_FRAME,
            RETHROWING_FRAME,
            RETHROWING_FRAME,
            RETHROWING_FRAME,
            "Caused by: java.lang.NullPointerException",
            "at java.base/java.util.Map.of(Map.java:1373)",
            "at glomers.Echo.echo(Echo.java:14)",
            "at glomers.Echo.lambda$main$0(Echo.java:9)",
            "... 5 more");
  }

  @Test
  void causeShowsAsManyFramesAsItWouldWithoutItsWrapper() {
    String exception =
        """
        java.lang.IllegalArgumentException: Cannot deserialize value of type `int`
         at [Source: UNKNOWN; byte offset: #UNKNOWN]
        \tat com.fasterxml.jackson.databind.ObjectMapper.convertValue(ObjectMapper.java:4673)
        \tat glomers.Node$Message.field(Node.java:47)
        \tat glomers.Echo.echo(Echo.java:11)
        \tat glomers.Node.handle(Node.java:200)
        """;

    assertThat(framesIn(exception)).endsWith("at glomers.Echo.echo(Echo.java:11)");
    assertThat(framesIn(FULL_WRAPPER + "Caused by: " + exception))
        .endsWith("at glomers.Echo.echo(Echo.java:11)");
  }

  @Test
  void causeThatLiesInALibraryDoesNotLengthenAFullReport() {
    assertThat(framesIn(FULL_WRAPPER + CAUSE_IN_JACKSON)).hasSize(4).containsOnly(RETHROWING_FRAME);
  }

  @Test
  void causeThatLiesInALibraryIsShownAfterAShortWrapper() {
    assertThat(
            framesIn("java.lang.RuntimeException\n\t" + RETHROWING_FRAME + "\n" + CAUSE_IN_JACKSON))
        .contains("Caused by: com.fasterxml.jackson.core.JsonParseException: Unexpected character");
  }

  @Test
  void reportShowsTheOutermostAndTheInnermostCauseThatHasAFrameOfTheProgram() {
    String causes =
        """
        Caused by: java.io.IOException: first
        \tat glomers.Echo.first(Echo.java:21)
        Caused by: java.io.IOException: second
        \tat glomers.Echo.second(Echo.java:22)
        Caused by: java.io.IOException: third
        \tat glomers.Echo.third(Echo.java:23)
        """;

    assertThat(framesIn(FULL_WRAPPER + CAUSE_IN_JACKSON + causes))
        .filteredOn(line -> line.startsWith("Caused by: "))
        .containsExactly(
            "Caused by: java.io.IOException: first", "Caused by: java.io.IOException: third");
  }

  @Test
  void causesInALibraryDoNotDisplaceTheCauseWithTheFaultyLine() {
    String cause = "Caused by: java.io.IOException\n\tat glomers.Echo.load(Echo.java:21)\n";
    String causes = CAUSE_IN_JACKSON + cause + CAUSE_IN_JACKSON.repeat(1000);

    assertThat(framesIn("java.lang.RuntimeException\n" + causes))
        .contains("at glomers.Echo.load(Echo.java:21)")
        .hasSizeLessThan(10);
  }

  @Test
  void causeOfASuppressedExceptionDoesNotLengthenAFullReport() {
    String suppressed =
        """
        \tSuppressed: java.io.IOException: close failed
        \tCaused by: java.io.IOException: disk full
        \t\tat glomers.Echo.close(Echo.java:30)
        """;

    assertThat(framesIn(FULL_WRAPPER + suppressed)).hasSize(4).containsOnly(RETHROWING_FRAME);
  }

  @Test
  void framesOfTheJdkDoNotChangeAFullReport() {
    String ownFrame = "at glomers.Echo.echo(Echo.java:11)";
    String trace =
        "java.lang.IllegalStateException\n"
            + ("\t" + ownFrame + "\n").repeat(4)
            + "\tat java.base/java.util.ArrayList.forEach(ArrayList.java:1511)\n".repeat(2)
            + "\tat glomers.Node.handle(Node.java:200)";

    assertThat(framesIn(trace)).hasSize(4).containsOnly(ownFrame);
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
