/**
 * Draws the {@linkplain dev.glomers.explanation.Explanation explanation} of a failed run as a
 * sequence diagram in SVG. The visualizer, {@code store/} and the manual all show this drawing.
 *
 * <p>Begin with {@link dev.glomers.output.diagram.SequenceDiagram}, which arranges two parts:
 * {@code MessageChart} draws the rows as arrows between {@code Lanes}, and {@code Notes} writes the
 * sentences and the source code. SVG cannot wrap text, so {@code Font} estimates the width of text
 * and breaks it into lines.
 */
package dev.glomers.output.diagram;
