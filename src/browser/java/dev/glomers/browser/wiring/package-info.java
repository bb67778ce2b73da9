/**
 * Generates the code with which the browser build creates the beans of each challenge. The browser
 * has too little reflection for the simulator's injector. The build therefore runs the injector's
 * discovery and resolution on the JVM, and compiles each resulting graph of beans to plain calls.
 *
 * <p>Begin with {@link WiringCompiler}, which fills in the methods of {@code BrowserWiring}. For
 * each challenge, {@code BrowserSupport} decides whether the browser has the features that the
 * challenge needs, and {@code GraphCompiler} generates the calls.
 */
package dev.glomers.browser.wiring;
