/**
 * Runs a challenge as a real process under Maelstrom, with messages on stdin and stdout, the system
 * clock, and a journal on disk. Begin reading at {@link StdioNode}, and then {@link EventLoop}.
 *
 * <h2>Threads</h2>
 *
 * <pre>{@code
 *          reader thread              event loop     writer thread
 * stdin --> LineReader --> Inbox ---> EventLoop ---> LineWriter --> stdout
 *                                      ^     |
 *                          completions |     | writes
 *                                      |     v
 *                                    FileStorage --> JournalFile --> Disk
 *                                    storage thread
 * }</pre>
 *
 * <p>The reader thread reads lines, checks their syntax and decodes only their headers: the
 * addresses, the type and the message IDs. The event loop converts each body to a record, runs
 * every handler and timer, and encodes the messages that they send. The writer thread writes those
 * messages. The threads exchange batches, so a busy node passes on many messages together, while an
 * idle node passes on each message immediately. The {@link Monitor} has a thread that watches the
 * event loop. The storage thread exists only if the challenge opens the node's synced journal. The
 * event loop writes a temporary journal itself. {@link JournalFormat} describes the layout of both,
 * and {@link DataDirectory} decides which journals a node finds.
 *
 * <h2>Startup time</h2>
 *
 * <p>Maelstrom starts all nodes at once and gives each node ten seconds to reply to {@code init}.
 * With default settings, 25 JVMs on two cores need longer than that. These measures shorten the
 * start:
 *
 * <ul>
 *   <li>A node bypasses the command-line parser, and loads no class of the workbench.
 *   <li>The JVM loads classes from an AppCDS archive that the build records in a training run. The
 *       archive is valid only for the JDK and the path of that build, and on JDK 17 the path must
 *       contain no spaces. Without the archive, a node still works but starts more slowly.
 *   <li>The launcher script {@code exec}s java with only the C1 compiler and with the serial
 *       garbage collector.
 * </ul>
 *
 * <p>{@code ./mvnw -Pbenchmark verify -Dbaseline=<launcher>} compares startup time, memory and
 * speed with those of another echo node.
 */
package dev.glomers.node;
