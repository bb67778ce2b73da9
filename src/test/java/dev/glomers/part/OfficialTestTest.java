package dev.glomers.part;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class OfficialTestTest {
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
