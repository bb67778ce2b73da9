package dev.glomers.browser;

import com.fasterxml.jackson.core.base.ParserBase;
import com.fasterxml.jackson.core.io.NumberInput;
import dev.glomers.page.EventSink;
import dev.glomers.page.RunAddress;
import dev.glomers.page.SimulatedRun;
import dev.glomers.protocol.Json;
import dev.glomers.simulation.network.JsonLinesTrace;
import dev.glomers.simulation.workload.JepsenForm;
import java.math.BigDecimal;
import java.math.BigInteger;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

/** What the page's script calls. */
public final class Simulator {
  private Simulator() {}

  @JSFunctor
  public interface Lines extends JSObject {
    void take(String line);
  }

  /** No history is written here, and Jackson's data binding cannot be compiled. */
  @Patch(JepsenForm.class)
  public static Object plain(Json json) {
    return json;
  }

  // Jackson's quick parsers of huge numbers would be a twentieth of the page.

  @Patch(NumberInput.class)
  public static BigInteger parseBigInteger(String text, boolean quickly) {
    return new BigInteger(text);
  }

  @Patch(ParserBase.class)
  public static void _parseSlowFloat(ParserBase self, int type) {
    throw new UnsupportedOperationException("decimals are only read as text");
  }

  @Patch(NumberInput.class)
  public static BigDecimal parseBigDecimal(String text, boolean quickly) {
    return new BigDecimal(text);
  }

  @Patch(NumberInput.class)
  public static double parseDouble(String text, boolean quickly) {
    return Double.parseDouble(text);
  }

  @Patch(NumberInput.class)
  public static float parseFloat(String text, boolean quickly) {
    return (float) Double.parseDouble(text);
  }

  /** The lines that {@code --trace} writes, to compare them with the JVM's. */
  @JSExport
  public static void trace(String config, String address, Lines lines) {
    SimulatedRun run = SimulatedRun.of(RunAddress.parse(address), PartTable.read(config)::part);
    run.simulation().run(run.seed(), new JsonLinesTrace(line -> lines.take(line)));
  }

  /** Tells the run of an address, as the server does; {@code config} is a {@link PartTable}. */
  @JSExport
  public static void run(String config, String address, Lines lines) {
    EventSink page =
        line -> {
          lines.take(line);
          return true;
        };
    try {
      SimulatedRun.of(RunAddress.parse(address), PartTable.read(config)::part).streamTo(page);
    } catch (RuntimeException wrong) {
      page.sendFailure(wrong);
    }
  }
}
