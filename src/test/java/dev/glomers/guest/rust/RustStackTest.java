package dev.glomers.guest.rust;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.guest.rust.RustStack.Frame;
import dev.glomers.simulation.network.ThreadDump.Activity;
import dev.glomers.workload.evidence.SourceLine;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RustStackTest {
  private static final String MAIN = "_ZN9broadcast4main17h0123456789abcdefE";
  private static final String CLOSURE =
      "_ZN9broadcast4main28_$u7b$$u7b$closure$u7d$$u7d$17h0123456789abcdefE";
  private static final Frame PRINT = library("_ZN3std2io5stdio6_print");

  private static Frame library(String function) {
    return new Frame(function, List.of(), List.of());
  }

  private static Frame own(String function, String file, int number) {
    List<SourceLine> lines = List.of(new SourceLine(file, number));
    return new Frame(function, lines, lines);
  }

  private static RustStack stack(Frame... frames) {
    return new RustStack(List.of(frames));
  }

  @Test
  void messageCitesTheLearnersLineAndNotThePlumbing() {
    RustStack stack =
        stack(
            PRINT,
            own("send", "lib.rs", 90),
            own("reply", "lib.rs", 97),
            own(CLOSURE, "broadcast.rs", 25),
            own("handle", "lib.rs", 180));

    assertThat(SourceLine.describe(stack.sendingLines())).isEqualTo("broadcast.rs:25");
    assertThat(SourceLine.describe(stack.waitingLines())).isEqualTo("lib.rs:90 ← broadcast.rs:25");
  }

  @Test
  void handlerThatWaitsIsCitedAtItsOwnLine() {
    RustStack stack =
        stack(
            library("lock_contended"),
            own(CLOSURE, "broadcast.rs", 29),
            own("handle", "lib.rs", 202),
            own("run", "lib.rs", 182));

    assertThat(SourceLine.describe(stack.waitingLines()))
        .isEqualTo("broadcast.rs:29 ← lib.rs:202 ← 182");
  }

  /** Waits with the same lines are merged, so two handlers that share a helper must differ. */
  @Test
  void waitBehindAHelperKeepsTheLineOfItsHandler() {
    RustStack stack =
        stack(
            library("_ZN3std4sync4mpmc4recv"),
            own("rpc", "lib.rs", 114),
            own("deliver", "broadcast.rs", 7),
            own(CLOSURE, "broadcast.rs", 33),
            own("handle", "lib.rs", 202));

    assertThat(SourceLine.describe(stack.waitingLines()))
        .isEqualTo("lib.rs:114 ← broadcast.rs:7 ← 33");
  }

  @Test
  void waitInANodeOfOneFileIsCitedWithItsCaller() {
    RustStack stack =
        stack(library("lock_contended"), own("add", "main.rs", 12), own(CLOSURE, "main.rs", 40));

    assertThat(SourceLine.describe(stack.waitingLines())).isEqualTo("main.rs:12 ← 40");
  }

  @Test
  void mainThatOnlyStartsALibraryIsNotCited() {
    RustStack stack =
        stack(
            PRINT,
            own("send", "lib.rs", 10),
            own("gossip", "lib.rs", 40),
            own("run", "lib.rs", 70),
            own(MAIN, "main.rs", 2));

    assertThat(SourceLine.describe(stack.sendingLines())).isEqualTo("lib.rs:40 ← 70");
  }

  @Test
  void callerOfTokiosSchedulerIsNoCallerOfATask() {
    RustStack stack =
        stack(
            own("handle", "main.rs", 30),
            library("_ZN5tokio7runtime9scheduler3run"),
            own(MAIN, "main.rs", 5));

    assertThat(SourceLine.describe(stack.ownLines())).isEqualTo("main.rs:30");
  }

  @ParameterizedTest
  @CsvSource({
    "futex_wait lock_contended _ZN3std2io5stdio6_print, WAITS_FOR_LOCK",
    "fd_read _ZN3std2io5stdio5Stdin9read_line, RUNS",
    "park _ZN3std4sync4mpmc4recv, WAITS_TO_RECEIVE",
    "park _ZN3std4sync4mpmc4send, WAITS_TO_SEND",
    "futex_wait write_contended, WAITS_FOR_LOCK",
    "_ZN3std6thread5sleep, SLEEPS",
    "pthread_join, WAITS_FOR_THREADS"
  })
  void activityFollowsFromTheCallsBelowTheNodesCode(String functions, Activity expected) {
    Stream<Frame> below = Stream.of(functions.split(" ")).map(RustStackTest::library);
    Stream<Frame> above = Stream.of(own(CLOSURE, "main.rs", 3), library("sleep_of_a_caller"));

    assertThat(new RustStack(Stream.concat(below, above).toList()).activity()).isEqualTo(expected);
  }

  @Test
  void onlyACatchBelowMainSavesTheProcess() {
    Frame panic = own(CLOSURE, "main.rs", 3);
    Frame start = library("_ZN3std2rt10lang_start");
    Frame catcher = library("_ZN3std9panicking12catch_unwind");

    assertThat(stack(panic, catcher, start).catchesPanic()).isTrue();
    assertThat(stack(panic, start, catcher).catchesPanic()).isFalse();
  }
}
