package dev.glomers.processes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.simulation.evidence.StderrExcerpt;
import java.util.Collections;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StderrBufferTest {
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
    StderrBuffer stderr = new StderrBuffer();
    Collections.nCopies(100, "Received a message").forEach(stderr::add);
    Stream.of(lines.split(";")).forEach(stderr::add);
    Collections.nCopies(frames, "  at some frame").forEach(stderr::add);
    StderrExcerpt excerpt = stderr.explainExit();
    assertThat(excerpt.headline()).endsWith(headlineEnd);
    assertThat(excerpt.context()).hasSizeLessThan(7).startsWith(firstContextLine);
  }
}
