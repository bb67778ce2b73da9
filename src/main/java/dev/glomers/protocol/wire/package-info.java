/**
 * Converts between messages and Maelstrom's wire format, in which every message is one line of
 * JSON.
 *
 * <p>Start with {@link dev.glomers.protocol.wire.Codec}. Decoding reads just a line's addresses and
 * reserved fields, and leaves the rest of the body to {@link dev.glomers.protocol.Message#body}.
 * {@code MessageParser} decodes any line and describes what is wrong with it. The workbench's
 * {@code HeaderScanner} spares the simulator that pass for the lines that {@code Codec} itself has
 * written.
 *
 * @see <a href="https://github.com/jepsen-io/maelstrom/blob/main/doc/protocol.md">The protocol</a>
 */
package dev.glomers.protocol.wire;
