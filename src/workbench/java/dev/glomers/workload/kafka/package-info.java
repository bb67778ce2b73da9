/**
 * The workload of challenge 5, Kafka-style append-only logs, and its checker.
 *
 * <p>During a run, {@link dev.glomers.workload.kafka.KafkaWorkload} generates the operations and
 * {@code KafkaClient} turns them into requests. After the run, {@code KafkaChecker} reconstructs
 * each key's log from the replies ({@code KeyLog}) and looks for contradictions. Begin with {@code
 * KafkaChecker}, and with {@code KafkaAnomalies}, which defines what it finds.
 */
package dev.glomers.workload.kafka;
