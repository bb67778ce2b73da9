/**
 * The node that Maelstrom starts: a challenge on stdin, stdout and the real clock.
 *
 * <p>Three threads overlap: one reads and decodes lines, the event loop runs every handler and
 * timer and encodes what they send, and one writes. They exchange batches, so a busy node hands
 * over many messages together, and an idle one each at once. A journal has a fourth thread.
 *
 * <p>Maelstrom starts all nodes at once and gives each ten seconds to answer, and 25 JVMs on two
 * cores need more than that by default. So a node starts without the command line's machinery and
 * looks for its configuration in {@code config/} alone. Its classes come from an archive (AppCDS)
 * that the build records in a training run. The archive fits that JDK and that path only (on 17, a
 * path without spaces); without it a node starts slower. The launcher {@code exec}s java with the
 * C1 compiler alone and the serial collector. {@code ./mvnw -Pbenchmark verify
 * -Dbaseline=<launcher>} measures start, memory and speed beside another echo node.
 */
package dev.glomers.node;
