/** Operations on files that the JDK lacks. */
package dev.glomers.support.files;
