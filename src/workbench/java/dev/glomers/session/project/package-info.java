/**
 * A learner's project: the directory whose file {@code glomers.properties} says which program
 * solves which part. Begin with {@link dev.glomers.session.project.Project}.
 *
 * <ul>
 *   <li>{@code ProjectFile} reads the file, and returns the {@code ProgramSettings} of a part.
 *   <li>{@code Discovery} fills the gaps of the file. {@code ProgramSearch} lists the nodes for it,
 *       and {@code ProgramNames} matches their paths to parts.
 *   <li>{@code ProjectFiles} lists the files that are source, and those that a program could read.
 *   <li>{@code Starter} writes a new project.
 * </ul>
 */
package dev.glomers.session.project;
