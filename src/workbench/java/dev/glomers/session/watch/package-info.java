/**
 * Serves simulated runs to the visualizer, for {@code glomers watch}.
 *
 * <p>Begin with {@link dev.glomers.session.watch.WatchSession}, which starts the server. The server
 * simulates whichever run a browser asks for, and {@link dev.glomers.session.watch.ServedRun}
 * streams that run and the explanation of its failure.
 */
package dev.glomers.session.watch;
