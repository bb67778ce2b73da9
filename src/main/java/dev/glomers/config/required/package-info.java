/**
 * Makes a property that has no default value required only in the parts that use it.
 *
 * <p>Quarkus checks the required properties of all beans when it starts. One application contains
 * many challenges, so a property that only one part sets would stop every other part. This package
 * postpones the check until a bean injects the property. There are two ways to inject one:
 *
 * <ul>
 *   <li>An incomplete {@code @ConfigMapping} is left out of the configuration by {@link
 *       dev.glomers.config.required.RequiredProperties}, unless it is {@link
 *       dev.glomers.config.required.NeverDeferred}. If a bean then injects the mapping, {@link
 *       dev.glomers.config.required.OmittedMappings} names the missing property.
 *   <li>A {@code @ConfigProperty} is hidden from Quarkus's check during the build, by {@link
 *       dev.glomers.config.required.RequiredPropertyExtension}.
 * </ul>
 */
package dev.glomers.config.required;
