/**
 * The syntax of JSON, independent of the structure of messages and records.
 *
 * <p>{@link dev.glomers.protocol.text.JsonReader} is a strictly typed cursor over the tokens of
 * {@code JsonLexer}, and {@link dev.glomers.protocol.text.JsonBuffer} appends tokens to a byte
 * array. Reading fails with a {@code JsonSyntaxException} if a text is not JSON, and with a {@link
 * dev.glomers.protocol.text.JsonTypeException} if a value is not what the caller expects. {@link
 * dev.glomers.protocol.text.CanonicalJson} rewrites a text so that equal values have equal bytes.
 */
package dev.glomers.protocol.text;
