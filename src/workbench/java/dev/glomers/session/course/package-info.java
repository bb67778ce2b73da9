/**
 * Reads the course for the terminal. The build copies the Markdown pages of {@code src/docs/course}
 * into the application, so the tasks and hints that commands print stand only in those pages.
 */
package dev.glomers.session.course;
