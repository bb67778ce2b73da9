/**
 * Methods that run in the browser in the place of others. {@link dev.glomers.browser.patch.Patch}
 * explains how to write one. Each class holds the patches that have one reason:
 *
 * <ul>
 *   <li>{@link dev.glomers.browser.patch.JdkPatches}: TeaVM's class library lacks a method, or has
 *       it wrong.
 *   <li>{@link dev.glomers.browser.patch.RandomPatches}: a seed must give the same run as on the
 *       JVM.
 *   <li>{@link dev.glomers.browser.patch.SizePatches}: a method would bring much unused code into
 *       the page.
 *   <li>{@link dev.glomers.browser.patch.MapperPatches}: TeaVM cannot compile Jackson's mapper.
 *   <li>{@link dev.glomers.browser.patch.MonitoringPatches}: the browser has neither a log manager
 *       nor a second thread.
 *   <li>{@link dev.glomers.browser.patch.PartPatches}: the browser has no configuration files.
 * </ul>
 *
 * <p>A new class of patches takes effect once it is listed in {@code Patcher.PATCHES}.
 */
package dev.glomers.browser.patch;
