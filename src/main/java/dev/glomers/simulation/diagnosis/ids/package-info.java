/** Explains duplicate ids. Begin with {@code IdRules}. */
package dev.glomers.simulation.diagnosis.ids;
