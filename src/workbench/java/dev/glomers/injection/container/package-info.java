/**
 * The third stage of injection, which creates the instances of a resolved graph of beans for one
 * incarnation of one simulated node.
 *
 * <p>Begin with {@link Container}, which follows the graph's recipes and holds the instances. The
 * other classes supply the objects that no recipe creates:
 *
 * <ul>
 *   <li>{@code BuiltInInstances} supplies the node's collaborators, the configuration and loggers.
 *   <li>{@code SimulatedInstance}, {@code SimulatedEvent} and {@code SimulatedInjectionPoint}
 *       implement the interfaces of CDI that a bean can inject.
 *   <li>{@link ClientProxies} supplies the proxies of application-scoped beans, and {@code
 *       ClientProxyGenerator} writes their classes.
 * </ul>
 */
package dev.glomers.injection.container;
