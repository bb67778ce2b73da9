package dev.glomers.guest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.guest.go.GoExecutable;
import dev.glomers.workload.evidence.SourceLine;
import dev.glomers.workload.evidence.StderrExcerpt;
import java.util.Collections;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StderrBufferTest {
  @Test
  void goPanicShowsOnlyTheNodesOwnFramesOfTheFailingGoroutine() {
    StderrBuffer stderr = new StderrBuffer(new GoExecutable());
    """
    panic: runtime error: invalid memory address or nil pointer dereference

    goroutine 7 [running]:
    sync.(*Mutex).Lock(...)
    \t/usr/local/go/src/sync/mutex.go:46
    main.(*state).add(0xc00001c0a0, {0x1, 0x2})
    \t/home/me/node/state.go:21 +0x34
    main.main.func1()
    \t/home/me/node/main.go:9 +0x46

    goroutine 1 [syscall]:
    main.main()
    \t/home/me/node/main.go:30 +0x46
    """
        .lines()
        .forEach(stderr::add);

    assertThat(stderr.explainExit().context())
        .containsExactly(
            "in main.(*state).add at state.go:21", "called by main.main.func1 at main.go:9");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          fatal error: concurrent map writes;;goroutine 7;runtime.throw();main.add() | 500 | concurrent map writes | main.add()
          thread main panicked at a.rs:1:2:;no such key;0: a::run | 500 | a.rs:1:2: no such key | 0: a::run
          Error: harmless;TypeError: x is undefined;at handle     | 12  | TypeError: x is undefined | at handle
          Traceback;a;b;c;d;e;KeyError: 7                         | 0   | KeyError: 7 | Traceback
          a;b;c;No handler for read                               | 0   | No handler for read | a
          """)
  void excerptLeadsWithTheLineThatNamesTheErrorInEachLanguage(
      String lines, int frames, String headlineEnd, String firstContextLine) {
    StderrBuffer stderr = new StderrBuffer(new GoExecutable());
    Collections.nCopies(100, "Received a message").forEach(stderr::add);
    Stream.of(lines.split(";")).forEach(stderr::add);
    Collections.nCopies(frames, "  at some frame").forEach(stderr::add);
    StderrExcerpt excerpt = stderr.explainExit();
    assertThat(excerpt.headline()).endsWith(headlineEnd);
    assertThat(excerpt.context()).hasSizeLessThan(7).startsWith(firstContextLine);
  }

  @Test
  void fatalErrorOfGoNamesTheOwnLinesOfTheFirstGoroutine() {
    StderrBuffer stderr = new StderrBuffer(new GoExecutable());
    """
    fatal error: sync: unlock of unlocked mutex

    goroutine 5 [running]:
    sync.(*Mutex).Unlock(...)
    \t/usr/local/go/src/sync/mutex.go:65
    main.add(0x1)
    \t/home/me/node/main.go:12 +0x1d

    goroutine 1 [syscall]:
    main.main()
    \t/home/me/node/main.go:40 +0x1d
    """
        .lines()
        .forEach(stderr::add);
    assertThat(stderr.linesOfPanic()).containsExactly(new SourceLine("/home/me/node/main.go", 12));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "Exception in thread \"main\" "})
  void exitShowsTheInnermostCauseOfAJavaException(String prefix) {
    StderrBuffer stderr = new StderrBuffer(new GoExecutable());
    String wrapper = "java.lang.RuntimeException: failed\n\tat example.Node.run(Node.java:10)\n";
    String innermost = "java.lang.ArithmeticException\n\tat example.Ledger.share(Ledger.java:42)";

    (prefix + (wrapper + "Caused by: ").repeat(5) + innermost).lines().forEach(stderr::add);

    assertThat(stderr.explainExit().context()).endsWith("at example.Ledger.share(Ledger.java:42)");
  }
}
