package dev.glomers.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.workload.Anomaly;
import dev.glomers.simulation.workload.Operation;
import dev.glomers.workload.HandmadeHistory;
import dev.glomers.workload.transaction.Cycle;
import dev.glomers.workload.transaction.Datatype;
import dev.glomers.workload.transaction.KeyAccess;
import dev.glomers.workload.transaction.Read;
import dev.glomers.workload.transaction.ReadEvidence.NeverWritten;
import dev.glomers.workload.transaction.Txn;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the kinds of anomalies that are certain only under a condition. */
class CertaintyTest {
  @ParameterizedTest
  @CsvSource({"0, true", "1, false", "16, false", "17, true"})
  void unwrittenValueIsCertainOnlyIfNoClientCanWriteItLater(int value, boolean certain) {
    KeyAccess access = KeyAccess.read(1);
    Operation reader =
        new HandmadeHistory(1).invoke(0, new Txn(Datatype.REGISTER, List.of(access)));
    Anomaly anomaly =
        new Anomaly("never-written", new NeverWritten(new Read(reader, access), value), false);
    OfficialTest test = OfficialTest.of("txn-rw-register").maxWritesPerKey(16).build();

    assertThat(Certainty.isCertain(anomaly, test)).isEqualTo(certain);
  }

  @ParameterizedTest
  @CsvSource({
    "txn-list-append, read-uncommitted, false",
    "txn-list-append, read-committed, true",
    "txn-rw-register, read-uncommitted, true"
  })
  void cycleIsCertainUnlessLaterReadsMayReorderAList(
      String workload, String model, boolean certain) {
    Anomaly cycle = new Anomaly("G0", new Cycle(List.of()), false);
    OfficialTest test = OfficialTest.of(workload).consistencyModels(List.of(model)).build();

    assertThat(Certainty.isCertain(cycle, test)).isEqualTo(certain);
  }

  @ParameterizedTest
  @CsvSource({"never-sent", "nonmonotonic-poll"})
  void wrongPollIsCertainOnlyIfItIsInMaelstromsHistory(String kind) {
    OfficialTest test = OfficialTest.of("kafka").build();

    assertThat(Certainty.isCertain(new Anomaly(kind, "committed", false), test)).isTrue();
    assertThat(Certainty.isCertain(new Anomaly(kind, "uncommitted", true), test)).isFalse();
  }
}
