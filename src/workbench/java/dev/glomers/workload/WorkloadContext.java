package dev.glomers.workload;

import dev.glomers.part.OfficialTest;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * The inputs from which a workload is created for one run.
 *
 * @param nodes the ids of the nodes under test
 * @param test the options of the test, such as the rate of operations and the number of clients
 * @param random the workload's only source of randomness, so that a seed reproduces the run
 */
public record WorkloadContext(List<String> nodes, OfficialTest test, RandomGenerator random) {}
