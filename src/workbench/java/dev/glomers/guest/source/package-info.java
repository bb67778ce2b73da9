/**
 * Builds a user's source. Each language that Glomers builds itself implements {@link
 * dev.glomers.guest.source.CompilableSource}, and every build tool is started by {@link
 * dev.glomers.guest.source.BuildTool}.
 */
package dev.glomers.guest.source;
