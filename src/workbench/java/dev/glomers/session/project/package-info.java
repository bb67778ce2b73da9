/**
 * A learner's project: the directory whose file {@code glomers.properties} says which program
 * solves which part.
 *
 * <ul>
 *   <li>{@link dev.glomers.session.project.ProjectFile} reads the file, and returns the {@code
 *       ProgramSettings} of a part.
 *   <li>{@code ProjectFiles} lists the files that are source, and those that a program could read.
 *   <li>{@code Starter} writes a new project.
 * </ul>
 */
package dev.glomers.session.project;
