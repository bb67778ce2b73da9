/** Starts, awaits and cancels work on other threads. */
package dev.glomers.support.concurrent;
