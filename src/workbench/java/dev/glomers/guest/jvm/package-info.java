/**
 * Builds and starts the Java and Kotlin nodes of a Maven or Gradle project, as real processes.
 * {@link dev.glomers.guest.jvm.JvmProgram} is the entry point. The project's own build tool
 * supplies the class path.
 */
package dev.glomers.guest.jvm;
