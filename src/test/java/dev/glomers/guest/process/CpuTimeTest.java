package dev.glomers.guest.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CpuTimeTest {
  @Test
  void measuresAProcessWhoseTimeTheJdkDoesNotReport() {
    List<ProcessHandle> self = List.of(ProcessHandle.current());
    // The ps of Linux counts whole seconds. Starting the tests has usually taken that long.
    Duration before = CpuTime.of(self);
    while (before.toMillis() < 1100) {
      before = CpuTime.of(self);
    }

    Duration measured = CpuTime.of(List.of(asOnMacOs(ProcessHandle.current().pid())));

    assertThat(measured).isBetween(before.minusSeconds(1), CpuTime.of(self).plusSeconds(1));
  }

  @Test
  void processThatHasExitedCountsAsZero() throws Exception {
    Process process = new ProcessBuilder("true").start();
    process.waitFor();

    assertThat(CpuTime.of(List.of(process.toHandle()))).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "'  0:00.04', PT0.04S",
    "'  0:00,04', PT0.04S",
    "'125:01.50', PT2H5M1.5S",
    "'  0:01.25\n  0:00.50\n', PT1.75S",
    "'01:02:03', PT1H2M3S",
    "'2-01:02:03', P2DT1H2M3S"
  })
  void readsTheTimesOfMacOsAndPosix(String output, Duration total) {
    assertThat(CpuTime.parseTotal(output)).isEqualTo(total);
  }

  private static ProcessHandle asOnMacOs(long pid) {
    ProcessHandle.Info info =
        fake(ProcessHandle.Info.class, Map.of("totalCpuDuration", Optional.empty()));
    return fake(ProcessHandle.class, Map.of("pid", pid, "info", info));
  }

  private static <T> T fake(Class<T> type, Map<String, Object> resultsByMethod) {
    return type.cast(
        Proxy.newProxyInstance(
            CpuTimeTest.class.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> resultsByMethod.get(method.getName())));
  }
}
