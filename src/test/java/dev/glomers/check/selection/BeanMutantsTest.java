package dev.glomers.check.selection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.check.ladder.FactoryNodes;
import dev.glomers.check.ladder.FindingFiles;
import dev.glomers.check.ladder.LadderClimb;
import dev.glomers.check.ladder.PartResult;
import dev.glomers.session.beans.BeanMutant;
import dev.glomers.session.beans.QuarkusStarter;
import dev.glomers.session.project.CacheDirectory;
import dev.glomers.spec.TestSpec;
import dev.glomers.support.index.StartMode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks every {@link BeanMutant} in this process, with the real compiler and the real ladder. */
@Tag("long")
class BeanMutantsTest {
  private static final Map<String, String> LABELS =
      Map.of("fails", "FAILED", "weak", "WEAK", "passes", "PASSED");

  @ParameterizedTest(name = "{0}")
  @MethodSource("dev.glomers.session.beans.BeanMutant#all")
  void checkGivesTheRightResult(BeanMutant mutant, @TempDir Path directory) throws IOException {
    QuarkusStarter starter = QuarkusStarter.writeTo(directory);
    mutant.addTo(starter);
    TestSpec spec = TestSpec.of(mutant.part()).build();
    FindingFiles files = new FindingFiles(Optional.of(CacheDirectory.ofProject(directory)));
    BeanCheck check =
        new BeanCheck(
            starter.project(), spec, /* namesParts= */ true, List.of(), StartMode.current());

    CheckOutcome outcome =
        check.run(
            /* rerun= */ false,
            LadderClimb.tester(files, Duration.ZERO),
            new FakeMachine(directory));

    PartResult result = ((CheckResult) outcome).answers().get(0).result();
    assertThat(FactoryNodes.labelOf(result))
        .as("%s: %s", mutant, result)
        .isEqualTo(LABELS.get(mutant.rightResult()));
  }
}
