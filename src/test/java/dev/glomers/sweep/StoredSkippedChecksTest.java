package dev.glomers.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.history.SkippedCheck;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that a skipped check means the same after a sweep line has stored its description. */
class StoredSkippedChecksTest {
  private static final List<SkippedCheck> WITH_DATA =
      List.of(new SkippedCheck.EndedEarly(12_045), new SkippedCheck.Doubt("a task panicked"));

  @Test
  void everyTypeOfCheckKeepsItsEffectOnTheVerdictAndItsRemedy() {
    List<SkippedCheck> checks = new ArrayList<>(WITH_DATA);
    checks.addAll(List.of(SkippedCheck.Simple.values()));
    checks.add(new SkippedCheck.MachineOverloaded(400));
    checks.add(new SkippedCheck.SearchTooLarge(1, 64, "operations at once"));
    checks.add(new SkippedCheck.Text("the verdict of real processes: a thread", true));
    checks.add(new SkippedCheck.Text("whether real processes behave the same: a file", false));
    for (SkippedCheck.Excuse excuse : SkippedCheck.Excuse.values()) {
      checks.add(new SkippedCheck.NoSuccess("cas", excuse));
    }

    assertThat(SkippedCheck.class.getPermittedSubclasses())
        .allMatch(type -> checks.stream().anyMatch(type::isInstance));
    for (SkippedCheck check : checks) {
      assertThat(StoredSkippedChecks.parse(check.description()))
          .returns(check.description(), SkippedCheck::description)
          .returns(check.leavesVerdictOpen(), SkippedCheck::leavesVerdictOpen)
          .returns(check.remedyKey(), SkippedCheck::remedyKey);
    }
  }

  @Test
  void timeOfAnEarlyEndAndCauseOfADoubtAreRestored() {
    assertThat(WITH_DATA)
        .allMatch(check -> StoredSkippedChecks.parse(check.description()).equals(check));
  }
}
