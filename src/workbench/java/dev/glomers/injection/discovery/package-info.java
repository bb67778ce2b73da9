/**
 * The first stage of injection, which finds the beans and observers that the application declares.
 * This stage validates nothing, so a broken bean affects only the challenges that use it.
 *
 * <p>Begin with {@link BeanCatalog}, the result of the stage. A {@link Bean} is a {@link
 * ClassBean}, a {@link ProducerBean} or a {@link BuiltInBean}. A bean offers types and {@linkplain
 * Qualifier qualifiers}, and an {@link InjectionPoint} requires them. {@link Annotations}, {@link
 * Constructors}, {@link Members} and {@link Types} apply CDI's rules to the results of Java's
 * reflection.
 */
package dev.glomers.injection.discovery;
