// Chooses the playback speed at which a run starts.

import { nodeIds } from "./node-ids.js";

/** The speeds on the slider, in seconds of the run for each second of watching. */
export const SPEEDS = [
  0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 20, 50, 100, Infinity,
];

/** The number of operations that a viewer can follow in a second, in a cluster of five nodes. */
const OPERATIONS_PER_SECOND = 2;

/** The time for which a message must be visible on its link, so that the eye can follow it. */
const MIN_FLIGHT_MILLIS = 250;

/**
 * Returns the highest speed at which a viewer can follow single operations and messages.
 *
 * @param {Record<string, string>} options the run's test options, such as "--rate"
 * @returns {number} one of SPEEDS, and at most real time
 */
export function startingSpeed(options) {
  // In a large cluster, the viewer follows one node, which gets only a share of the operations.
  const clusterFactor = Math.max(1, nodeIds(options).length / 5);
  const limitByRate = (OPERATIONS_PER_SECOND * clusterFactor) / Number(options["--rate"]);
  // The animation itself prolongs the flight of a message that has little or no latency.
  const latencyMillis = Number(options["--latency"]);
  const limitByLatency = latencyMillis >= 50 ? latencyMillis / MIN_FLIGHT_MILLIS : Infinity;
  const limit = Math.min(1, limitByRate, limitByLatency);
  return SPEEDS.findLast(speed => speed <= limit) ?? SPEEDS[0];
}
