package dev.glomers.part;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OfficialTestTest {
  @Test
  @SuppressWarnings("deprecation") // The deprecated constructor is the subject of this test.
  void deprecatedConstructorCreatesTheSameTestAsTheBuilder() {
    assertThat(
            new OfficialTest(
                "echo",
                3,
                "2n",
                5,
                60,
                0,
                "constant",
                "grid",
                List.of("kill"),
                10,
                Optional.empty(),
                List.of(),
                10,
                4,
                16))
        .isEqualTo(
            OfficialTest.of("echo")
                .nodeCount(3)
                .concurrency("2n")
                .nemesis(List.of("kill"))
                .build());
  }

  @Test
  void flagThatIsFalseInAnyCaseIsOff() {
    OfficialTest test = OfficialTest.of("echo").read(TestOption.NO_WRAP_AROUND, "FALSE").build();
    assertThat(test.find(TestOption.NO_WRAP_AROUND)).contains(false);
    assertThat(test.usesOnlyMaelstromOptions()).isTrue();
  }

  @Test
  void unsetNonMaelstromOptionsAreInheritedFromThePreviousTest() {
    OfficialTest previous = OfficialTest.of("echo").rate(7).with(TestOption.HEAL, "core").build();
    assertThat(OfficialTest.of("echo").build().after(previous))
        .isEqualTo(OfficialTest.of("echo").with(TestOption.HEAL, "core").build());
    OfficialTest explicit = OfficialTest.of("echo").with(TestOption.HEAL, "none").build();
    assertThat(explicit.after(previous)).isEqualTo(explicit);
  }
}
