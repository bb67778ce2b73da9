/**
 * The tuned solutions to the Gossip Glomers challenges and to four more of Maelstrom's workloads.
 * Each solution is one {@link dev.glomers.runtime.Challenge}, whose class comment explains the
 * problem, the algorithm, its guarantees and its cost.
 *
 * <p>To learn the challenges, begin with the package {@code textbook}. Then read these in the order
 * of the challenges: {@link dev.glomers.challenge.Echo}, {@link dev.glomers.challenge.UniqueIds},
 * {@link dev.glomers.challenge.Broadcast}, {@link dev.glomers.challenge.Counter}, and then the
 * packages {@code kafka} and {@code txn}. From broadcast on, these solutions and {@link
 * dev.glomers.challenge.GSet} replicate their state with {@link dev.glomers.gossip.Gossip}. {@link
 * dev.glomers.challenge.LinKv} and {@link dev.glomers.challenge.ListAppend} need a total order of
 * requests, and get it from {@link dev.glomers.consensus.Consensus}.
 *
 * <p>The records nested in a solution are its messages. A record's name is the message's {@code
 * type} (without the suffix {@code Body}), and its components are the JSON fields. A <i>part</i> is
 * one stage of a challenge, such as 3d. The parts of a challenge run the same class with different
 * settings.
 */
package dev.glomers.challenge;
