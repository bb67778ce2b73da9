/**
 * Detects the bugs of a challenge that would otherwise hang a node or pass unnoticed. Nothing here
 * is API. Begin with {@link Watchdog}.
 *
 * <ul>
 *   <li>{@link Watchdog} finds an event that does not end. The workbench adds {@code StallMonitor},
 *       which samples the watchdogs of all simulations.
 *   <li>{@link NonBlockingFuture} refuses a wait on the event loop, and {@link SwallowedErrors}
 *       collects the errors and exceptions that stages have caught.
 *   <li>A {@link NodeBug} is the finding, and {@link NodeStack} locates it in the user's code.
 * </ul>
 */
package dev.glomers.runtime.watchdog;
