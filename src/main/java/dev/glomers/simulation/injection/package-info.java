/**
 * The simulator's replacement for CDI. Quarkus has one container per process, but each incarnation
 * of each simulated node needs its own beans, also in a plain JUnit test.
 *
 * <p>{@link dev.glomers.simulation.injection.Injector} is the entry point. It works in three steps:
 *
 * <ol>
 *   <li>{@code BeanCatalog} discovers the beans and observers of the application.
 *   <li>{@code BeanGraph} starts from the challenge and resolves every injection point that a node
 *       can reach. It refuses an injection point that it cannot fill, and records a caveat for a
 *       feature that it ignores. Both steps happen before the first run.
 *   <li>A {@link dev.glomers.simulation.injection.Container} instantiates the graph for one
 *       incarnation.
 * </ol>
 *
 * <p>The rules are those of ArC, the CDI implementation of Quarkus, and a test compares the two.
 * While Quarkus is running, an {@code @ApplicationScoped} class is injected as a client proxy, as
 * in a real node. Without Quarkus there are no proxies, so such a bean is created when it is
 * injected.
 */
package dev.glomers.simulation.injection;
