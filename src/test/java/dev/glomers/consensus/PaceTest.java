package dev.glomers.consensus;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PaceTest {
  @ParameterizedTest
  @CsvSource({"3, 0, 300", "3, 30, 300", "3, 60, 100", "3, 120, 0", "4, 120, 0", "4, 0, 100"})
  void batchingGivesWayWithManyNodesAndLongTrips(int nodes, int trip, int interval) {
    Pace pace = new Pace(ofMillis(300), ofMillis(100), nodes);
    pace.measured(ofMillis(trip));
    assertThat(pace.interval()).isEqualTo(ofMillis(interval));
  }

  @Test
  void oneLateAnswerShortensItOnlyUntilTheNext() {
    Pace pace = new Pace(ofMillis(300), ofMillis(100), 3);
    pace.measured(ofMillis(900));
    pace.measured(ofMillis(1));
    assertThat(pace.interval()).isEqualTo(ofMillis(300));
  }

  @Test
  void withoutAShortIntervalASlowNetworkKeepsItsBatches() {
    Pace pace = new Pace(ofMillis(300), ofMillis(300), 3);
    pace.measured(ofMillis(900));
    assertThat(pace.interval()).isEqualTo(ofMillis(300));
  }

  @Test
  void theElectionTimeoutAllowsForASlowNetworkUntilARoundTripIsKnown() {
    Pace pace = new Pace(ofMillis(300), ofMillis(300), 3);
    assertThat(pace.electionTimeout()).isEqualTo(ofMillis(1600));
    pace.adoptTrip(ofMillis(10));
    assertThat(pace.electionTimeout()).isEqualTo(ofMillis(610));
  }

  @Test
  void theShortIntervalNeverLengthensIt() {
    assertThat(new Pace(ofMillis(0), ofMillis(100), 5).interval()).isZero();
  }
}
