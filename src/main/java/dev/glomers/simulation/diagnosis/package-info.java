/**
 * The diagnosis, which explains why a run failed and suggests a fix.
 *
 * <p>A checker sees only what the clients saw, so it can say that a value was lost but not where.
 * The diagnosis also reads the messages between the servers, which a {@link
 * dev.glomers.simulation.diagnosis.Transcript} records. It works for nodes in any language, so it
 * knows neither their code nor the format of their messages. Only a Go node also reveals the stacks
 * of its goroutines.
 *
 * <p>A false cause costs its reader more time than no cause. Every rule therefore keeps to these
 * principles:
 *
 * <ol>
 *   <li>A rule connects messages by their ids and by the values that they carry. That one message
 *       follows another proves nothing, because a node serves many requests at once.
 *   <li>A rule returns a {@code Finding} only after it has checked its claim on the whole run, and
 *       it cites the events that show the claim. Otherwise it returns nothing.
 *   <li>A claim states facts of the run. Guesses about the node's code belong in the remedy.
 *   <li>Rules for causes run before the rules for their consequences. If no rule applies, the
 *       diagnosis describes the symptom and stops.
 * </ol>
 *
 * <p>Begin with {@link dev.glomers.simulation.diagnosis.Diagnosis}, which chooses the anomalies to
 * explain, and {@link dev.glomers.simulation.diagnosis.Mistake}, which lists what can be proven.
 * {@code RunRecord} is the rules' view of a run, and a {@code Finding} is their result. The rules
 * are in the subpackages: {@code failure} explains failed operations, {@code delivery} follows a
 * value through the messages, and each of the others explains the wrong data of one kind of
 * workload.
 */
package dev.glomers.simulation.diagnosis;
