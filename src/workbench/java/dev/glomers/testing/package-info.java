/** What a user's JUnit test needs to repeat a failure that a command has found. */
package dev.glomers.testing;
