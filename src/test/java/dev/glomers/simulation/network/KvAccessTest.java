package dev.glomers.simulation.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.glomers.part.Part;
import dev.glomers.part.Parts;
import dev.glomers.protocol.Json;
import dev.glomers.simulation.Simulation;
import dev.glomers.simulation.Tests;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KvAccessTest {
  @ParameterizedTest
  @CsvSource({
    // type, expected, result, newest, stale
    "read,    , 17, 17, false",
    "read,    , 12, 17, true",
    "read,    ,   , 17, true",
    "read,    ,   ,   , false",
    "write,   , 17, 17, false",
    "write,   , 12, 17, true",
    "cas,   12, 17, 17, false",
    "cas,   12,   , 17, false",
    "cas,   12,   ,   , false",
    "cas,   17,   , 17, true"
  })
  void accessIsStaleIfTheNewestValueWouldHaveGivenAnotherOutcome(
      String type,
      @Nullable Integer expected,
      @Nullable Integer result,
      @Nullable Integer newest,
      boolean isStale) {
    KvAccess access =
        new KvAccess(
            "seq-kv", "n0", type, Json.of("x"), json(expected), json(result), json(newest));
    assertThat(access.isStale()).isEqualTo(isStale);
  }

  private static @Nullable Json json(@Nullable Integer value) {
    return value == null ? null : Json.of(value);
  }

  @Test
  void simulatorMarksExactlyTheReadsThatMissTheHighestSumOfACounter() {
    Part part =
        Parts.find().get("4-g-counter").with(Map.of("glomers.challenge", "textbook-cas-counter"));
    List<KvAccess> accesses = new ArrayList<>();
    Trace trace =
        new Trace() {
          @Override
          public void accessed(long timeNanos, Supplier<KvAccess> access) {
            accesses.add(access.get());
          }
        };
    Simulation.of(part, Tests.of("g-counter", 3, 20, 10)).run(1, trace);

    // The counter only grows, so its newest value is the highest value that a cas has written.
    Json highest = null;
    for (KvAccess access : accesses) {
      Json result = access.result();
      if (access.type().equals("read")) {
        assertThat(access.isStale()).isEqualTo(!Objects.equals(result, highest));
      } else if (result != null
          && (highest == null || result.as(Long.class) > highest.as(Long.class))) {
        highest = result;
      }
    }
    assertThat(accesses)
        .filteredOn(access -> access.type().equals("read"))
        .extracting(KvAccess::isStale)
        .contains(true, false);
  }
}
