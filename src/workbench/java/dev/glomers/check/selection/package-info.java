/**
 * Decides which parts a check tests, and with which programs.
 *
 * <p>{@link dev.glomers.check.selection.Check} turns a {@code CheckRequest} into a {@code
 * CheckResult}. It takes each part's program from an {@code Assignment}, and passes it to the
 * {@code BuildPipeline}, which builds the program for the simulator or for real processes and has
 * it tested. A {@code PartJudge} first asks {@code RememberedPasses} whether the {@code Inputs} of
 * the built program have passed before. In a Quarkus project, {@code BeanCheck} builds the beans
 * before the check begins.
 *
 * <p>The programs of any other project come from a {@link dev.glomers.check.guess.Guess}. The check
 * hands it each result, because a failure or a rival may show that the guess is wrong.
 *
 * <p>The pipeline builds and runs programs only through a {@code Builder} and a {@code PartTester},
 * so a test of this package can replace both.
 */
package dev.glomers.check.selection;
