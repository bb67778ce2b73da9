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
 * <p>The other classes are the <em>fast binding</em>, which maps records of integers, strings,
 * booleans, lists, maps and {@code Json}. It shares this package with {@code Json} because each of
 * the two uses the other.
 *
 * <ul>
 *   <li>{@code Bindings} and {@code RecordReader} read, and {@link dev.glomers.protocol.JsonWriter}
 *       writes. {@code RecordLayout} describes a record to both.
 *   <li>{@link dev.glomers.protocol.BindingChoice} decides which types exceed the fast binding, and
 *       {@link dev.glomers.protocol.MapperFallback} passes those to Jackson's {@code ObjectMapper}.
 * </ul>
 *
 * <p>The built-in challenges need only the fast binding. The mapper is not used for everything
 * because TeaVM cannot compile it for the browser, and because a node would need 1.22 times the CPU
 * time to answer {@code init} on JDK 17, and 1.29 times on JDK 25.
 *
 * <p>Each subpackage has one job: {@code wire} converts between messages and lines, {@code mapper}
 * is the bridge to the {@code ObjectMapper}, and {@code text} reads and writes JSON's syntax.
 * Dependencies point from {@code wire} to this package, on to {@code mapper}, and on to {@code
 * text}.
 */
package dev.glomers.protocol;
