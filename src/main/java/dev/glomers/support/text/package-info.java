/**
 * Handles text that comes from outside the program. {@link dev.glomers.support.text.TextFiles}
 * decodes it, {@link dev.glomers.support.text.Spelling} suggests the intended name for a mistyped
 * one, and {@link dev.glomers.support.text.ControlCharacters} and {@link
 * dev.glomers.support.text.EscapingStream} make it safe to print on a terminal. {@link
 * dev.glomers.support.text.Notice} prints the program's own warnings.
 */
package dev.glomers.support.text;
