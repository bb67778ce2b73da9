/**
 * Explains wrong offsets, polls and commits in the Kafka-style log. Begin with {@code LogRules}.
 */
package dev.glomers.simulation.diagnosis.kafka;
