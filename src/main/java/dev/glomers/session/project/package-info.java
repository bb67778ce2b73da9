/**
 * A learner's project: the directory whose file {@code glomers.properties} says which program
 * solves which part.
 *
 * <ul>
 *   <li>{@link dev.glomers.session.project.Starter} writes a new project.
 *   <li>{@link dev.glomers.session.project.ProjectFile} reads and extends the file.
 *   <li>{@link dev.glomers.session.project.ProgramFinder} lists the programs of an existing
 *       repository, and {@link dev.glomers.session.project.ProgramNames} matches them to parts.
 *   <li>{@link dev.glomers.session.project.ProjectSources} tells whether the source has changed.
 * </ul>
 */
package dev.glomers.session.project;
