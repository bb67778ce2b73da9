/**
 * Follows a value that a client wrote through the messages between the servers, and explains where
 * it was lost, delayed or repeated. The rules of all workloads build on this package. Begin with
 * {@code ValueSearch}, {@code Propagation} and {@code DeliveryRules}.
 */
package dev.glomers.simulation.diagnosis.delivery;
