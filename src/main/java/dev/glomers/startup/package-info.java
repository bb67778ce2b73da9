/**
 * What a process does between its main method and its work, whether it is a node or a command.
 *
 * <p>Begin at {@code dev.glomers.Main}, which calls the classes here in this order. {@link
 * dev.glomers.startup.JvmSettings} prepares the JVM. {@link dev.glomers.startup.StartOptions}
 * parses the few options that are needed before Quarkus starts. {@link
 * dev.glomers.startup.ProcessConfig} selects the configuration files, and hands them to Quarkus. If
 * the process is a node, {@link dev.glomers.startup.NodeApplication} then runs it.
 *
 * <p>{@link dev.glomers.startup.NodeLauncher} works in the other direction: it writes the command
 * line with which a tester starts a node of a part.
 */
package dev.glomers.startup;
