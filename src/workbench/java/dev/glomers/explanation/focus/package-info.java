/**
 * Narrows a recorded run to what one anomaly is about. Begin with {@link
 * dev.glomers.explanation.focus.Focus}, which has the anomaly's calls and the messages up to its
 * end. Its {@code Subject} recognizes the anomaly's key and value in messages of unknown format.
 * {@code ValuePath} follows that value from node to node, and asks {@code ValuePlaces} to tell data
 * from other numbers. {@code BodyText} abbreviates a message around the subject.
 */
package dev.glomers.explanation.focus;
