/**
 * Runs tests in the simulator, for {@code glomers simulate}.
 *
 * <p>Begin with {@link dev.glomers.session.simulate.SimulateSession}, which plans the tests and
 * reports on them. For each test, {@link dev.glomers.session.simulate.SweepRunner} runs the seeds
 * on {@link dev.glomers.session.simulate.Workers} until a {@link
 * dev.glomers.session.simulate.StopCondition} holds. A {@link
 * dev.glomers.session.simulate.SimulatedTest} can run any seed again, to explain, shrink or save
 * it. {@link dev.glomers.session.simulate.ReplaySession} runs a saved failure.
 */
package dev.glomers.session.simulate;
