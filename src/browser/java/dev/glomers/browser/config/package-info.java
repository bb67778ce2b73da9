/**
 * The configuration of the parts in the browser, which has neither the {@code config} directory nor
 * SmallRye Config. Begin with {@link dev.glomers.browser.config.PartTable}, which the build embeds
 * in the page. {@link dev.glomers.browser.config.PartProperties} looks up the properties of one
 * part, and {@code PropertyConverter} converts their texts. {@code PartPatches} in the package
 * {@code patch} makes the simulator use these classes.
 */
package dev.glomers.browser.config;
