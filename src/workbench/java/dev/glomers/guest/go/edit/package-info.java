/**
 * Edits the code of a Go module before the engine runs it. Begin with {@link
 * dev.glomers.guest.go.edit.GoEdits}, which lists the edits and says what happens without each of
 * them. {@code GoAbi}, {@code GoPrologue} and {@code GoStackCheck} describe the code that Go's
 * compiler generates.
 *
 * <p>These details are private to Go, and any release may change them. Each edit therefore first
 * confirms that the module has the shape that it relies on, and otherwise changes nothing.
 */
package dev.glomers.guest.go.edit;
