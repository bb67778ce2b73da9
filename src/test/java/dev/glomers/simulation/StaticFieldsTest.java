package dev.glomers.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.acme.StaticFields;
import dev.glomers.history.Anomaly;
import dev.glomers.injection.inspection.Inspection;
import dev.glomers.part.OfficialTest;
import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.runtime.Challenge;
import dev.glomers.simulation.world.CannotSimulateException;
import dev.glomers.support.index.ClassIndex;
import jakarta.inject.Named;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that state in a static field leads to the same verdict as in real processes, or to none.
 */
class StaticFieldsTest {
  private static final Part PART =
      Parts.find().get("2-unique-ids").with(Map.of("glomers.challenge", "static"));
  private static final OfficialTest TEST =
      OfficialTest.of("unique-ids").nodeCount(2).timeLimit(1).rate(20).build();

  /** Returns a simulation in which the part selects the challenge by name, as a command does. */
  private static Simulation ofPart(Class<? extends Challenge> challenge) {
    return Simulation.of(TEST, Wiring.nodeFactory(PART, List.of(challenge)));
  }

  static Stream<Arguments> wrongChallenges() {
    return Stream.of(
        arguments(StaticFields.Counter.class, "Counter.counter"),
        arguments(StaticFields.AtomicInHelper.class, "Helper.COUNTER"),
        arguments(StaticFields.NestedCollection.class, "NestedCollection.ISSUED"),
        arguments(StaticFields.SingletonObject.class, "SingletonObject.SEQUENCE"));
  }

  @ParameterizedTest
  @MethodSource("wrongChallenges")
  void eachNodeOfAPartHasItsOwnStaticFields(Class<? extends Challenge> challenge) {
    Run run = ofPart(challenge).run(1);
    assertThat(run.anomalies()).extracting(Anomaly::kind).contains("duplicate");
    assertThat(run.maelstrom().predictable()).isTrue();
  }

  @Test
  void challengeThatNeedsItsOwnStaticFieldIsValid() {
    Run run = ofPart(StaticFields.NodeName.class).run(1);
    assertThat(run.anomalies()).isEmpty();
    assertThat(run.passesMaelstrom()).isTrue();
  }

  @Test
  void anomalyOfAPartWhoseNodesMustShareAFieldIsNoVerdict() {
    Simulation simulation = ofPart(StaticFields.NodeNameWithContainer.class);
    assertThatThrownBy(() -> simulation.run(1))
        .isInstanceOf(CannotSimulateException.class)
        .hasMessageContaining("share the static field com.acme.StaticFields$NodeName.name");
  }

  record Generate() {}

  record GenerateOk(String id) {}

  @Test
  void restartResetsStaticFields() {
    NodeFactory nodes = Wiring.nodeFactory(PART, List.of(StaticFields.Counter.class));
    TestCluster<Challenge> cluster = new TestCluster<>(1, nodes::create);
    Supplier<String> nextId = () -> cluster.request(0, new Generate()).body(GenerateOk.class).id();
    assertThat(List.of(nextId.get(), nextId.get())).containsExactly("1", "2");

    cluster.node(0).restart();
    assertThat(nextId.get()).isEqualTo("1");
  }

  @ParameterizedTest
  @MethodSource("wrongChallenges")
  void runOfAUnitTestsOwnClassNamesTheSharedField(Class<? extends Challenge> type, String field) {
    Wiring<?> wiring = Wiring.of(PART, type);
    NodeFactory plainFactory = node -> Wiring.of(PART, type).create(node);
    for (NodeFactory factory : List.of(wiring, plainFactory)) {
      Run run = Simulation.of(TEST, factory).run(1);
      assertThat(run.unchecked()).anyMatch(note -> note.contains("StaticFields$" + field));
      assertThat(run.passesMaelstrom()).isFalse();
    }
  }

  @Test
  void constantsAndLoggersAreNoState() {
    Run run = Simulation.of(TEST, node -> new StaticFields.Constants()).run(1);
    assertThat(run.unchecked()).noneMatch(note -> note.contains("static"));
    assertThat(run.passesMaelstrom()).isTrue();
  }

  /** A caveat or a copy of the classes would weaken the verdicts, or slow down the sweeps. */
  @Test
  void builtInSolutionsHaveNoStaticStateAndNoOtherCaveat() {
    List<Class<?>> challenges =
        ClassIndex.annotatedBy(Named.class).stream()
            .filter(Challenge.class::isAssignableFrom)
            .toList();
    Inspection inspection = Inspection.of(challenges);
    assertThat(challenges).isNotEmpty();
    assertThat(inspection.caveats(Inspection.StaticFields.SHARED)).isEmpty();
  }
}
