/**
 * Draws the data that the cluster holds at one moment of a run.
 *
 * @param {HTMLElement} container
 * @param {{events: unknown[][]}} run
 * @param {number} eventCount the number of the run's events that have happened at that moment
 */
export function drawPictures(container, run, eventCount) {
  container.hidden = run.events.length >= eventCount;
}
