// Derives the IDs of a run's nodes from its test options.

/**
 * @param {Record<string, string>} options the run's test options, with "--nodes" or "--node-count"
 * @returns {string[]} the names that the test gives, or else "n0", "n1" and so on
 */
export function nodeIds(options) {
  return (
    options["--nodes"]?.split(",") ??
    Array.from({ length: Number(options["--node-count"]) }, (_, index) => "n" + index)
  );
}
