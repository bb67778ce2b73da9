/**
 * The values that nodes exchange, and the binding between JSON and Java records.
 *
 * <p>A challenge uses the values. Start with {@link dev.glomers.protocol.Message}, a received
 * message. A body that a node understands is a record, whose name gives the {@link
 * dev.glomers.protocol.MessageType}. A payload that a node only carries is a {@link
 * dev.glomers.protocol.Json}, which keeps its original bytes and so returns to the client
 * unchanged. A failed request is an {@link dev.glomers.protocol.RpcException} with an {@link
 * dev.glomers.protocol.ErrorCode}.
 *
 * <h2>Dependencies</h2>
 *
 * <p>Each layer uses only the layers below it, with the one exception that follows the list.
 *
 * <ol>
 *   <li>The subpackage {@code wire} converts between lines and {@code Message}s.
 *   <li>{@code Message} converts its body to a record.
 *   <li>The <em>fast binding</em> maps records of integers, strings, booleans, lists, maps and
 *       {@code Json}. {@code ValueReaders} and {@code RecordReader} read, {@link
 *       dev.glomers.protocol.JsonWriter} writes, and {@code RecordLayout} describes a record to
 *       both. {@link dev.glomers.protocol.BindingChoice} decides which types exceed the fast
 *       binding, and {@link dev.glomers.protocol.MapperFallback} passes those to the mapper.
 *   <li>The subpackage {@code mapper} is the bridge to Jackson's {@code ObjectMapper}. It imports
 *       nothing from this package: {@code MapperFallback} passes in the few types that it needs.
 *   <li>{@code Json} holds the text of a value, and compares values.
 *   <li>The subpackage {@code text} reads and writes JSON's syntax.
 * </ol>
 *
 * <p>The exception is that {@code Json.of} and {@code Json.as} are shortcuts to {@code JsonWriter}
 * and {@code ValueReaders}. These methods are API, so the fast binding has to share this package
 * with {@code Json}. {@code ArchitectureTest} lets {@code Json} use no other class of the binding.
 *
 * <h2>Why there are two bindings</h2>
 *
 * <p>The built-in challenges need only the fast binding. The mapper is not used for everything
 * because TeaVM cannot compile it for the browser, and because a node would need 1.22 times the CPU
 * time to answer {@code init} on JDK 17, and 1.29 times on JDK 25.
 */
package dev.glomers.protocol;
