/**
 * The Java side of the visualizer, a single HTML page that animates a run in the browser. The
 * visualizer's scripts are resources in this package. All that they know about a run comes from a
 * stream of JSON events, which {@link dev.glomers.output.page.VisualizerTrace} produces; begin
 * reading there.
 *
 * <p>{@link dev.glomers.output.page.VisualizerHtml} assembles the HTML file for each source of
 * events:
 *
 * <ul>
 *   <li>a {@linkplain dev.glomers.output.page.VisualizerServer local HTTP server}, which streams a
 *       {@linkplain dev.glomers.output.page.SimulatedRun simulated run} or a {@linkplain
 *       dev.glomers.output.page.LiveRun live run of real processes};
 *   <li>a {@linkplain dev.glomers.output.page.Recording recording} that is embedded in the file;
 *   <li>the simulator itself, compiled to WebAssembly ({@code src/browser}) and embedded in the
 *       file.
 * </ul>
 *
 * <p>The diagram of a failure is drawn by {@link dev.glomers.output.diagram.SequenceDiagram}, and
 * reaches the scripts as SVG in one of the events.
 *
 * <p>The simulator is deterministic, so the {@linkplain dev.glomers.output.page.RunAddress address
 * of a run} determines every event of that run, and simulated runs are never stored. When the user
 * injects a fault or a request (an <em>intervention</em>), the visualizer adds the intervention to
 * the address and requests a new run, which is identical up to that moment. A live run cannot be
 * repeated, so its events are recorded.
 */
package dev.glomers.output.page;
