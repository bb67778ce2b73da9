/**
 * The second stage of injection, which decides before the first run how a challenge's nodes create
 * their beans. This stage creates no bean.
 *
 * <p>Begin with {@link BeanGraph}, the result of the stage. The graph has a {@link Recipe} for each
 * bean. A recipe consists of {@linkplain Call calls}, and each argument of a call is a {@link
 * Dependency}: an injection point together with the beans that were chosen for it.
 *
 * <p>{@link GraphBuilder} walks from the challenge to every bean that a node can reach. {@code
 * RecipeBuilder} lists the calls for one bean, and {@code Resolver} chooses the beans for one
 * injection point.
 *
 * <p>The simulator lacks some features of CDI. {@code RefusedFeatures} and {@code
 * CircularDependencies} report them with an {@link InjectionException}. That stops the challenge
 * only if a constructor that it needs cannot be called; anything else becomes an {@link Omission}.
 * {@code IgnoredFeatures} lets the challenge run, and puts a caveat on the verdict.
 */
package dev.glomers.injection.resolution;
