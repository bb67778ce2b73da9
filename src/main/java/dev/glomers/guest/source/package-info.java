/**
 * The interface between the commands and the languages whose source Glomers builds itself. See
 * {@link dev.glomers.guest.source.Project}.
 */
package dev.glomers.guest.source;
