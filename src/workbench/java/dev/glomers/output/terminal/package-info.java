/**
 * Fits text to the terminal, and keeps the terminal safe from text that nodes and files supply.
 * This package knows nothing of tests.
 *
 * <p>Begin with {@link dev.glomers.output.terminal.Layout}, which wraps text to the {@linkplain
 * dev.glomers.output.terminal.TerminalWidth width of the terminal}. {@link
 * dev.glomers.output.terminal.CommandLayout} wraps the commands that a user may copy, a {@link
 * dev.glomers.output.terminal.Console} prints lines with colors, and {@link
 * dev.glomers.output.terminal.Progress} shows that a slow task is advancing.
 *
 * <p>{@link dev.glomers.output.terminal.Terminal} replaces {@code System.out} and {@code
 * System.err} while a command runs. A {@link dev.glomers.support.text.Notice} is therefore escaped,
 * wrapped, and kept clear of the progress line, as is every other line that begins with {@code
 * glomers:}.
 */
package dev.glomers.output.terminal;
