/**
 * Hosts a challenge, in a real process and in the simulator alike. Nothing here is API. Begin with
 * {@link Node}.
 *
 * <ul>
 *   <li>{@link Node} dispatches incoming messages to the handlers in its {@link HandlerRegistry},
 *       and reports to the simulator's {@link HandlerListener}. {@link WrongResults} describes a
 *       handler's result that is no reply, and {@link ExceptionLog} keeps the log short.
 *   <li>{@link Messenger} implements {@code MessageBus} on a {@link Transport}, and sends no reply
 *       after its {@link ReplyDeadline}. That deadline is stricter after a {@link Restart}.
 *   <li>{@link TimeoutEstimator} and {@link RequestAgeEstimator} estimate the network's delays.
 * </ul>
 */
package dev.glomers.runtime.host;
