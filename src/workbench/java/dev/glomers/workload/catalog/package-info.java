/**
 * The lists of all workloads and of all kinds of anomalies, for code that has only a name. Register
 * a new workload in {@link dev.glomers.workload.catalog.Workloads}, as a {@link
 * dev.glomers.workload.catalog.WorkloadType} with the facts that the other packages need. {@link
 * dev.glomers.workload.catalog.AnomalyKinds} collects the kinds from there, and ranks anomalies by
 * their gravity.
 *
 * <p>These classes depend on every workload, and every workload depends on the parent package, so
 * they need a package of their own.
 */
package dev.glomers.workload.catalog;
