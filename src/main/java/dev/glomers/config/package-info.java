/**
 * Reads configuration files, and builds a configuration from them as Quarkus does. This package
 * knows profiles and properties, but not what a part is.
 *
 * <p>Begin at {@link dev.glomers.config.ConfigFiles}, which finds the files, and at {@link
 * dev.glomers.config.Ordinals}, which ranks them. {@link dev.glomers.config.Profiles} reads from
 * the files which profiles exist and which are requested. All three work before Quarkus starts.
 *
 * <p>A {@link dev.glomers.config.Configuration} turns a list of sources into values. A real node
 * adds it to the configuration that Quarkus builds. A simulation builds it separately for each
 * part, from the {@link dev.glomers.config.ConfigTemplate} of the running application. Either way,
 * {@code LegacyProperties} translates the names of earlier releases, and {@link
 * dev.glomers.config.RequiredProperties} lets a part leave out the properties of other challenges.
 *
 * <p>Two classes explain a configuration to the user. {@link dev.glomers.config.ValueOrigins} says
 * where each value comes from, and {@link dev.glomers.config.Misspellings} reports the settings
 * that would otherwise be ignored silently.
 *
 * <p>Every node runs this code before it can reply to {@code init}. Listing the {@link
 * dev.glomers.config.DeclaredProperties} reads the class index, which takes a third of a node's
 * start, so the code lists them only when it meets a name that it does not know.
 */
package dev.glomers.config;
