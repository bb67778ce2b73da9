/**
 * Maelstrom's wire protocol, in which every message is one line of JSON, and the mapping between
 * JSON and Java records.
 *
 * <p>Start with {@link dev.glomers.protocol.Codec}, which encodes and decodes lines, and {@link
 * dev.glomers.protocol.Message}, a decoded line. A body that a node understands is a record, whose
 * name in snake case is the message's {@code type}. A payload that a node only carries is a {@link
 * dev.glomers.protocol.Json}, which keeps its original bytes and so returns to the client
 * unchanged. A failed request is an {@link dev.glomers.protocol.RpcException}.
 *
 * <p>Jackson's streaming parser does all parsing, behind {@link dev.glomers.protocol.JsonReader}.
 * The mapping to records is our own ({@code RecordLayout}, {@code RecordReader} and {@code
 * Bindings}), although it honors four of Jackson's annotations. There are two reasons not to use
 * Jackson's data binding:
 *
 * <ol>
 *   <li>TeaVM cannot compile it for the browser.
 *   <li>A node would need 1.22 times the CPU time to answer {@code init} on JDK 17, and 1.29 times
 *       on JDK 25.
 * </ol>
 *
 * @see <a href="https://github.com/jepsen-io/maelstrom/blob/main/doc/protocol.md">The protocol</a>
 */
package dev.glomers.protocol;
