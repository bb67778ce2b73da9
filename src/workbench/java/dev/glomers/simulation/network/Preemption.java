package dev.glomers.simulation.network;

import java.util.List;

/**
 * An interruption of a node's thread or goroutine, during which other threads of that node can run.
 *
 * @param step the number of the step among those of all nodes, counted from 0
 * @param number the number of the preemption within its step, counted from 1
 * @param timeNanos the end of the step, at which its messages are sent
 * @param origin the message that the interrupted thread was handling, and the interrupted lines
 * @param overtakerIds the IDs of the messages that the other threads were handling, as far as these
 *     are known, in the order in which the threads ran
 */
public record Preemption(
    long step, int number, long timeNanos, String node, Origin origin, List<Long> overtakerIds) {}
