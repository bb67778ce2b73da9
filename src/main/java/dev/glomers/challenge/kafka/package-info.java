/**
 * The solution to challenge 5, a replicated Kafka-style log.
 *
 * <p>Begin with {@link dev.glomers.challenge.kafka.Kafka}, which explains the algorithm and handles
 * the clients' requests. {@code KafkaReplica} connects a node to the gossip engine, {@code
 * MergedLogs} orders the entries of all nodes, and {@code OffsetReservation} keeps a restarted node
 * from reusing offsets.
 */
package dev.glomers.challenge.kafka;
