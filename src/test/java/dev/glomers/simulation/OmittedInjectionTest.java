package dev.glomers.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.acme.Uninjected;
import dev.glomers.history.Anomaly;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that an unsupported injection stops only a node that relies on it. Release 18dad6b called
 * nothing but constructors, so it ran a challenge whatever its fields, methods and scopes were.
 */
class OmittedInjectionTest {
  private static final Part PART =
      Parts.find().get("2-unique-ids").with(Map.of("glomers.challenge", "uninjected"));
  private static final OfficialTest TEST =
      OfficialTest.of("unique-ids").nodeCount(2).timeLimit(1).rate(20).build();

  /** Runs a challenge that the part selects by name, as a command does. */
  private static Run run(Class<?> challenge) {
    List<Class<?>> beans = new ArrayList<>(List.of(challenge.getDeclaredClasses()));
    beans.add(challenge);
    return Simulation.of(TEST, Wiring.nodeFactory(PART, beans)).run(1);
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        Uninjected.UnusedFields.class,
        Uninjected.UnusedFieldOfHelper.class,
        Uninjected.InitializerMethod.class,
        Uninjected.ConstructorArguments.class,
        Uninjected.CycleThroughField.class,
        Uninjected.BesideObserver.class
      })
  void nodeThatDoesNotRelyOnTheOmissionIsValidWithACaveat(Class<?> challenge) {
    Run run = run(challenge);
    assertThat(run.anomalies()).isEmpty();
    assertThat(run.availability()).isOne();
    assertThat(run.skippedChecks().toString()).contains("the simulator does not support");
  }

  @Test
  void unusedFieldsDoNotExcuseAnAnomaly() {
    assertThat(run(Uninjected.UnusedFieldsAndDuplicates.class).anomalies())
        .extracting(Anomaly::kind)
        .contains("duplicate");
  }

  @ParameterizedTest
  @ValueSource(classes = {Uninjected.UsedInHandler.class, Uninjected.UsedAtStart.class})
  void failureOfANodeThatUsesTheFieldNamesTheFieldAndTheRemedy(Class<?> challenge) {
    assertThatThrownBy(() -> run(challenge))
        .hasMessageContainingAll("WithFields.executor is not injected", "inject the Scheduler");
  }

  @Test
  void challengeWhoseConstructorCannotBeCalledIsRefused() {
    assertThatThrownBy(() -> run(Uninjected.NeededByConstructor.class))
        .hasMessageContainingAll("the constructor of", "inject the Scheduler");
  }

  @Test
  void unitTestRefusesOnlyAFieldThatIsRead() {
    assertThat(Simulation.of(TEST, Wiring.of(PART, Uninjected.UnusedFields.class)).run(1).valid())
        .isTrue();
    assertThatThrownBy(() -> Wiring.of(PART, Uninjected.UsedInHandler.class))
        .hasMessageContaining("WithFields.executor uses Executor");
  }
}
