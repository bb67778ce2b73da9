package dev.glomers.output.page;

import dev.glomers.part.OfficialTest;
import dev.glomers.simulation.Simulation;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * The user's WebAssembly module, as far as the visualizer needs to know it.
 *
 * @param name the short name that the visualizer shows in place of a solution
 * @param sha256 the hash of the module, in hexadecimal
 * @param commandLine the options that select the module, for the end of a command and after a space
 * @param properties the properties that record the variables that the module gets
 * @param faults the names of the faults that can be injected into the module's nodes
 * @param simulationOf creates the module's simulation from a test and a variation of the timing
 */
public record ModuleView(
    String name,
    String sha256,
    String commandLine,
    Map<String, String> properties,
    List<String> faults,
    BiFunction<OfficialTest, Integer, Simulation> simulationOf) {}
