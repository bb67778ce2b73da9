/**
 * Facts about this copy of the program: where its {@link
 * dev.glomers.support.installation.Installation} is, and which {@link
 * dev.glomers.support.installation.Packaging} it has.
 */
package dev.glomers.support.installation;
