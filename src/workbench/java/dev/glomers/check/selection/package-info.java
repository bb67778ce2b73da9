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
 * <p>Two classes guard against a wrong guess. A {@code Rivalry} tests the other programs that may
 * be meant, and a {@code DryRun} keeps a script from changing the user's files.
 *
 * <p>The pipeline builds and runs programs only through a {@code Builder} and a {@code PartTester},
 * so a test of this package can replace both.
 */
package dev.glomers.check.selection;
