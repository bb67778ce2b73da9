/**
 * The directory {@code store/}, in which {@code glomers test} keeps its runs in Maelstrom's layout,
 * so that scripts that were written for Maelstrom keep working.
 *
 * <p>{@link dev.glomers.output.store.ResultStore} describes the layout; begin reading there. {@link
 * dev.glomers.output.store.RunWriter} writes the files of one run, and {@link
 * dev.glomers.output.store.StoreServer} shows a store in the browser.
 */
package dev.glomers.output.store;
