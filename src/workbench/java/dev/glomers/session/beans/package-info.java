/**
 * Runs the beans of a user's Quarkus project as their source is now. {@link
 * dev.glomers.session.beans.QuickBuild} compiles them into this process, and {@link
 * dev.glomers.session.beans.FullBuild} runs Maven where that would not be the same.
 */
package dev.glomers.session.beans;
