// Computes the data of the chart that shows how many operations end in each second of a run.

const NANOS_PER_SECOND = 1e9;

/** A longer run gets intervals of more than a second, so that each interval stays visible. */
const MAX_INTERVALS = 60;

const MAX_AXIS_STEPS = 4;

/**
 * @typedef {object} Rate
 * @property {number} from the start of an interval, in nanoseconds
 * @property {number} to the end of the interval, in nanoseconds
 * @property {number} perSecond the rate at which operations ended in the interval
 */

/**
 * Divides a run into equal intervals of about a second, and returns the rate in each interval.
 *
 * @param {{ end: number }[]} operations the operations to count; a pending one ends at Infinity
 * @param {number} runNanos the duration of the run, which must be positive
 * @returns {Rate[]}
 */
export function completionRates(operations, runNanos) {
  const count = Math.min(MAX_INTERVALS, Math.max(1, Math.round(runNanos / NANOS_PER_SECOND)));
  const intervalNanos = runNanos / count;
  const completions = Array.from({ length: count }, () => 0);
  for (const { end } of operations) {
    if (end <= runNanos) completions[Math.min(count - 1, Math.floor(end / intervalNanos))]++;
  }
  return completions.map((completed, index) => ({
    from: index * intervalNanos,
    to: (index + 1) * intervalNanos,
    perSecond: (completed * NANOS_PER_SECOND) / intervalNanos,
  }));
}

/**
 * Returns a few round values for the labels of an axis, from zero to at least the maximum.
 *
 * @param {number} maximum the highest value to be drawn, which must be positive
 * @returns {number[]}
 */
export function axisTicks(maximum) {
  const minStep = maximum / MAX_AXIS_STEPS;
  const power = 10 ** Math.floor(Math.log10(minStep));
  const step = power * ([1, 2, 5].find(factor => factor * power >= minStep) ?? 10);
  return Array.from({ length: Math.ceil(maximum / step) + 1 }, (_, index) => index * step);
}
