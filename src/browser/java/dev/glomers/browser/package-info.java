/**
 * Builds {@code target/glomers.html}, a single file that contains the visualizer and the simulator
 * compiled to WebAssembly by TeaVM.
 *
 * <p>Start with {@link dev.glomers.browser.BuildPage}, which runs the build, and {@link
 * dev.glomers.browser.Simulator}, the entry point of the compiled code. TeaVM's class library
 * covers only part of the JDK. A missing method is supplied by a {@link dev.glomers.browser.Patch}.
 * A missing class is supplied under {@code org.teavm.classlib}, where TeaVM looks up {@code
 * java.util.Foo} as {@code org.teavm.classlib.java.util.TFoo}.
 */
package dev.glomers.browser;
