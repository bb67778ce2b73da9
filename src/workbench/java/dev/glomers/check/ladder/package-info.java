/**
 * Tests built nodes against one part. A caller passes the nodes to a {@link
 * dev.glomers.check.ladder.PartTester}, and receives a {@code PartResult}.
 *
 * <p>A {@code Trial} is one test with one seed. The part's {@code Ladder} lists the small and the
 * official trials, {@code Conditions} draws further trials that Maelstrom could run, and {@code
 * HarderTests} lists those that go beyond the official test.
 *
 * <p>{@link dev.glomers.check.ladder.LadderClimb} goes through these trials until one fails. The
 * {@code TrialPlanner} looks ahead, a {@code TrialSchedule} decides when each trial starts, the
 * {@code TrialRunner} runs it, and the {@code TrialJudge} decides which of its anomalies count.
 * {@code UnconfirmedRuns} keeps each run with wrong or missing data that a repetition has replaced.
 * {@code Pursuit} and {@code RandomIds} ask for more runs if an earlier run hints at a rare bug.
 * The {@code ResultBuilder} collects the weaknesses, and its {@code FailureExplainer} then makes a
 * {@code Finding} of a failure or a weakness.
 */
package dev.glomers.check.ladder;
