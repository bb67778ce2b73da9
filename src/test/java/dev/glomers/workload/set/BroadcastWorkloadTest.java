package dev.glomers.workload.set;

import static dev.glomers.workload.When.ALWAYS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.protocol.ErrorCode;
import dev.glomers.protocol.RpcException;
import dev.glomers.simulation.NodeFactory;
import dev.glomers.simulation.Run;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.StarBroadcast;
import dev.glomers.simulation.Tests;
import dev.glomers.workload.BrokenNodes;
import dev.glomers.workload.Runs;
import dev.glomers.workload.set.FloodingNode.ReadOk;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs the broadcast workload on simulated nodes. {@link BroadcastBugs} has more broken nodes. */
class BroadcastWorkloadTest {
  @Test
  void nodesThatRetransmitUntilAcknowledgedPassUnderEveryNetworkFault() {
    for (String fault : List.of("partition", "one-way", "loss", "reordering", "duplication")) {
      assertThat(run(FloodingNode::new, fault).anomalies()).as(fault).isEmpty();
    }
  }

  @Test
  void starWithoutRetransmissionPassesOnAReliableNetwork() {
    assertThat(run(StarBroadcast.nodes(0, 100)).anomalies()).isEmpty();
  }

  @Test
  void refusedReadsAreAnAnomalyOnlyIfTheTestRequiresTotalAvailability() {
    NodeFactory refusing =
        BrokenNodes.alteringReplies(
            FloodingNode::new,
            ReadOk.class,
            ALWAYS,
            ok -> {
              if (ok.messages().size() <= 3) {
                throw new RpcException(ErrorCode.TEMPORARILY_UNAVAILABLE, "not now");
              }
              return ok;
            });
    Run run = Simulation.of(Tests.totallyAvailable(Tests.of("broadcast")), refusing).run(1);
    assertThat(Runs.anomalyKinds(run)).containsExactly("availability");
    assertThat(run.availability()).isLessThan(1);
    assertThat(run(refusing).anomalies()).isEmpty();
  }

  @Test
  void nodesWithoutHandlersHaveZeroAvailability() {
    assertThat(run(collaborators -> (cluster, on) -> {}).availability()).isZero();
  }

  @Test
  void valueLostInAPartitionIsReportedWithTheReadThatLacksIt() {
    assertThat(run(StarBroadcast.nodes(0, 100), "partition").anomalies().get(0).evidence())
        .isInstanceOfSatisfying(
            SetEvidence.Absent.class,
            absent -> {
              assertThat(absent.knownBy().endedBefore(absent.read())).isTrue();
              assertThat(SetHistory.elementsOf(absent.read()).get(absent.element())).isFalse();
            });
  }

  private static Run run(NodeFactory nodes, String... faults) {
    return Simulation.of(Tests.of("broadcast", faults), nodes).run(1);
  }
}
