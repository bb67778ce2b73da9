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
 * Two bindings map JSON to Java types, and both follow the protocol's conventions:
 *
 * <ul>
 *   <li>The <em>fast binding</em> ({@code Bindings}, {@code RecordReader}, {@code RecordLayout} and
 *       {@link dev.glomers.protocol.JsonWriter}) handles records of integers, strings, booleans,
 *       lists and maps. The built-in challenges need nothing else.
 *   <li>The <em>mapper</em> ({@code MessageMapper}) handles every other type. It is a copy of the
 *       {@linkplain dev.glomers.protocol.ApplicationMapper application's ObjectMapper}, and {@link
 *       dev.glomers.protocol.MapperFallback} creates it when a type first needs it.
 * </ul>
 *
 * <p>There are two reasons not to use the mapper for everything:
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
