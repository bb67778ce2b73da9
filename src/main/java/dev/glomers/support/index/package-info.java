/**
 * Finds the application's classes, including those of a user's project. {@link
 * dev.glomers.support.index.ClassIndex} finds them by their annotations, and {@link
 * dev.glomers.support.index.ApplicationClasses} knows the class loader that can load them.
 */
package dev.glomers.support.index;
