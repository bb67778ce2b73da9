package dev.glomers.guest.wasm;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FunctionNamesTest {
  @ParameterizedTest
  @CsvSource({
    "main.gossip, main.gossip",
    "main.__Server_.run, main.(*Server).run",
    "main.main.gowrap1, a goroutine that main.main starts",
    "_ZN7counter4node6run_v217h2b552fbd2e5fa7c1E, counter::node::run_v2"
  })
  void nameInTheModuleBecomesTheNameInTheSource(String inModule, String inSource) {
    assertThat(FunctionNames.readable(inModule)).isEqualTo(inSource);
  }
}
