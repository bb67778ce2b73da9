package dev.glomers.browser;

import dev.glomers.browser.config.PartTable;
import dev.glomers.browser.patch.MapperPatches;
import dev.glomers.browser.patch.PartPatches;
import dev.glomers.output.page.EventSink;
import dev.glomers.output.page.RunAddress;
import dev.glomers.output.page.SimulatedRun;
import dev.glomers.protocol.Json;
import dev.glomers.simulation.network.JsonLinesTrace;
import org.teavm.jso.JSExport;
import org.teavm.jso.JSFunctor;
import org.teavm.jso.JSObject;

/**
 * The functions that the WebAssembly module exports to the visualizer's JavaScript.
 *
 * <p>Each function takes a {@link PartTable} as JSON, and the address of a run: the fragment of a
 * visualizer URL, such as {@code part=3c&seed=7}.
 */
public final class Simulator {
  private Simulator() {}

  /** A JavaScript callback that receives the output one line at a time. */
  @JSFunctor
  public interface LineConsumer extends JSObject {
    void accept(String line);
  }

  /**
   * Simulates a run and outputs the lines that {@code --trace} would write. Tests compare these
   * lines with the JVM's.
   */
  @JSExport
  public static void trace(String partTableJson, String address, LineConsumer output) {
    SimulatedRun run = runAt(address, partTableJson);
    run.simulation().run(run.seed(), new JsonLinesTrace(line -> output.accept(line)));
    MapperPatches.requireNotRefused();
  }

  /**
   * Simulates a run and outputs its events for the visualizer, in the format that the server of
   * {@code glomers watch} sends. An error, such as an invalid address, is output as an event too.
   */
  @JSExport
  public static void run(String partTableJson, String address, LineConsumer output) {
    EventSink sink =
        line -> {
          output.accept(line);
          return true;
        };
    // The result of a refused run would be wrong, so the visualizer must not receive it.
    EventSink untilRefused =
        line -> {
          MapperPatches.requireNotRefused();
          return sink.send(line);
        };
    try {
      runAt(address, partTableJson).streamTo(untilRefused);
    } catch (RuntimeException e) {
      sink.sendFailure(e);
    }
  }

  private static SimulatedRun runAt(String address, String partTableJson) {
    MapperPatches.startRun();
    PartTable table = Json.ofTrustedText(partTableJson).as(PartTable.class);
    PartPatches.install(table);
    return SimulatedRun.of(RunAddress.parse(address), table::findPart);
  }
}
