/**
 * The Raft consensus algorithm, which lets a challenge run a replicated state machine.
 *
 * <p>{@link dev.glomers.consensus.Consensus} is the entry point, and its class comment is the guide
 * to the other classes. A challenge defines its commands in a {@link
 * dev.glomers.consensus.StateMachine}, and submits them through {@link
 * dev.glomers.consensus.Agreement}.
 *
 * <p>The code is meant to be read beside the Raft paper, and uses its names. A section sign (§5.2)
 * or a figure number refers to the paper: Ongaro and Ousterhout, <i>In Search of an Understandable
 * Consensus Algorithm</i>, extended version, 2014. "Dissertation" refers to Ongaro, <i>Consensus:
 * Bridging Theory and Practice</i>, 2014.
 */
package dev.glomers.consensus;
