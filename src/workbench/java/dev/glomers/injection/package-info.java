/**
 * The simulator's implementation of CDI. Quarkus has one container for each process, but each
 * incarnation of each simulated node needs its own beans, also in a plain JUnit test. The rules are
 * those of ArC, the CDI implementation of Quarkus, and {@code SameAsArcQuarkusTest} compares the
 * two.
 *
 * <p>Begin with {@link dev.glomers.injection.Injector}. It runs three stages, and each stage is a
 * subpackage:
 *
 * <ol>
 *   <li>{@code discovery} finds all beans and observers of the application. The result is a {@code
 *       BeanCatalog}.
 *   <li>{@code resolution} starts from one challenge, and chooses the bean for every injection
 *       point that a node can reach. The result is a {@code BeanGraph}. A challenge that the
 *       simulator cannot create is refused here, before the first run.
 *   <li>{@code container} creates the instances of a graph's beans for one incarnation. The result
 *       is a {@code Container}.
 * </ol>
 *
 * <p>The subpackage {@code inspection} searches a challenge for static state, real time and
 * threads.
 *
 * <p>The browser build runs the first two stages while it is built, and replaces the third by
 * generated code.
 */
package dev.glomers.injection;
