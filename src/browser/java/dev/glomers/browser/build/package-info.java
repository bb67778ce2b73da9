/**
 * Builds {@code target/glomers.html}. This code runs on the JVM, and none of it is in the page.
 *
 * <p>Start with {@link dev.glomers.browser.build.BuildPage}, which runs TeaVM. TeaVM passes each
 * class that it loads to two plugins: {@link dev.glomers.browser.build.Patcher} applies the
 * patches, and {@link dev.glomers.browser.build.CodeGenerator} writes the methods that depend on
 * the challenges or on reflection that the browser lacks. {@link
 * dev.glomers.browser.build.BrowserReflectionPolicy} selects the classes that keep their metadata.
 * {@link dev.glomers.browser.build.MapperUsage} finds the messages that the page cannot convert.
 */
package dev.glomers.browser.build;
