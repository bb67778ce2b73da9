package dev.glomers.part;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeNamesTest {
  private static OfficialTest named(String names) {
    return OfficialTest.of("echo").nodeCount(25).read(TestOption.NODES, names).build();
  }

  @Test
  void namesReplaceTheNodeCount() {
    OfficialTest test = named("n1, n2");

    assertThat(test.nodeIds()).containsExactly("n1", "n2");
    assertThat(test.clients()).isEqualTo(2);
    assertThat(test.flags()).containsSequence("--nodes", "n1,n2").doesNotContain("--node-count");
  }

  @Test
  void smallerClusterKeepsTheFirstNames() {
    assertThat(named("x,y,z").but().nodeCount(2).build().nodeIds()).containsExactly("x", "y");
    assertThat(named("x").but().nodeCount(2).build().nodeIds()).containsExactly("n0", "n1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "a,b,a     | a occurs twice",
        "a,,b      | a name is empty",
        "''        | a name is empty",
        "a,c1      | c1 begins with c, which is reserved for clients",
        "seq-kv    | reserved for services",
        "lin-tso   | reserved for services",
        "a b       | must consist of ASCII letters",
        "../escape | must consist of ASCII letters"
      })
  void unusableNameIsRejectedWithTheReason(String names, String reason) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> named(names))
        .withMessageContaining(reason);
  }
}
