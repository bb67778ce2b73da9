/**
 * Writes a run to the files that a command asks for.
 *
 * <p>Begin with {@link dev.glomers.output.files.OutputWriter}, which wraps a run and writes its
 * {@linkplain dev.glomers.output.files.OutputFiles report, trace and history}. A run of real
 * processes cannot be repeated, so {@link dev.glomers.output.files.RunArchive} also keeps it in
 * {@code store/}. The formats themselves belong to {@code output.page} and {@code output.store}.
 */
package dev.glomers.output.files;
