/**
 * What a process does between its main method and its work, whether it is a node or a command.
 *
 * <p>Begin at {@code dev.glomers.Main}, which takes these steps in order:
 *
 * <ol>
 *   <li>{@link dev.glomers.startup.JvmSettings} prepares the JVM.
 *   <li>{@link dev.glomers.startup.StartOptions} parses the few options that are needed before
 *       Quarkus starts. {@code Main} itself puts {@code -D} and {@code --parts} into effect for the
 *       whole process.
 *   <li>{@link dev.glomers.startup.ProcessConfig} selects the configuration files. In a user's
 *       project, the installed command leaves them to the project's build.
 *   <li>Quarkus starts, and gets the files from {@code ProcessConfig}, together with the {@code
 *       CurrentPartInterceptor}. The package {@link dev.glomers.config} follows one property from
 *       its file to a bean.
 *   <li>{@link dev.glomers.startup.NodeApplication} runs the node, or the package {@code cli} runs
 *       the command.
 * </ol>
 */
package dev.glomers.startup;
