/**
 * The simulator in the browser. TeaVM compiles the classes that run on the JVM to WebAssembly, and
 * the build embeds the result in the visualizer, as the single file {@code target/glomers.html}.
 *
 * <p>These packages run <b>in the browser</b>:
 *
 * <ul>
 *   <li>This package. Start with {@link dev.glomers.browser.Simulator}, which the visualizer's
 *       JavaScript calls. {@link dev.glomers.browser.BrowserWiring} stands in for the injector.
 *   <li>{@code config} stands in for the configuration files.
 *   <li>{@code patch} adds or replaces single methods of the JDK, of libraries and of the
 *       simulator.
 *   <li>{@code org.teavm.classlib} has the classes of the JDK that TeaVM lacks altogether. TeaVM
 *       looks up {@code java.util.Foo} as {@code org.teavm.classlib.java.util.TFoo}.
 * </ul>
 *
 * <p>These packages run <b>at build time</b>, on the JVM:
 *
 * <ul>
 *   <li>{@code build} runs TeaVM, applies the patches and writes the page.
 *   <li>{@code wiring} generates the code that creates each challenge's beans.
 * </ul>
 */
package dev.glomers.browser;
