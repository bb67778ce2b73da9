/**
 * The diagnosis, which explains why a run failed and suggests a fix.
 *
 * <p>A checker sees only what the clients saw, so it can say that a value was lost but not where.
 * The diagnosis also reads the messages between the nodes, which a {@link
 * dev.glomers.simulation.diagnosis.Transcript} records. It must work for nodes in any language
 * whose messages it does not know, so its rules are heuristics. A rule states as a fact only what
 * the messages show, and phrases everything else as a question.
 *
 * <p>Begin with {@link dev.glomers.simulation.diagnosis.Diagnosis}, which chooses the anomalies to
 * explain and the rules to try. Each class whose name ends in {@code Rules} covers one family of
 * mistakes.
 */
package dev.glomers.simulation.diagnosis;
