/**
 * Shows the results of a check to the user.
 *
 * <p>{@code LiveReport} prints each pass while the check goes on, and {@link
 * dev.glomers.check.report.CheckReport} prints the finished check, whose failures {@code
 * FindingPrinter} fits to the screen. With {@code --watch}, the {@link
 * dev.glomers.check.report.WatchLoop} repeats the check whenever the {@code SaveWatcher} reports a
 * save, and prints a {@code WatchScreen}. {@code StatusText} holds the sentences that these views
 * share.
 */
package dev.glomers.check.report;
