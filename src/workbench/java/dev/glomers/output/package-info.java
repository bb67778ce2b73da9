/**
 * Presents the results of runs. Each subpackage serves one medium:
 *
 * <ul>
 *   <li>{@code report} words the results for people, and {@code terminal} lays the text out;
 *   <li>{@code diagram} draws a failure as SVG;
 *   <li>{@code page} is the Java side of the visualizer;
 *   <li>{@code store} writes and serves the directory {@code store/}, in Maelstrom's layout;
 *   <li>{@code files} writes the files that a command's options request.
 * </ul>
 */
package dev.glomers.output;
