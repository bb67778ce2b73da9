// Shows the sequence diagram of a failed run. The diagram arrives as SVG, which the Java package
// dev.glomers.output.diagram has drawn.

/**
 * The argument of the event "explained".
 *
 * @typedef {object} Failure
 * @property {string} sentence says what went wrong
 * @property {boolean} isOfAnotherRun whether the diagram shows a shrunk run, for example
 * @property {string[]} svgs the diagram in several sizes, from the widest to the narrowest
 */

/** A diagram is scaled down to at most this share of its width before a narrower one is chosen. */
const MIN_SCALE = 0.85;

/**
 * Returns the widest version of a diagram that is legible in the available width.
 *
 * @param {Failure} failure
 * @param {number} width in pixels
 */
export function chooseDiagram(failure, width) {
  const diagrams = failure.svgs.map(
    (svg) => new DOMParser().parseFromString(svg, "image/svg+xml").documentElement,
  );
  const fits = (/** @type {Element} */ diagram) =>
    Number(diagram.getAttribute("width")) * MIN_SCALE <= width;
  const chosen = diagrams.find(fits) ?? diagrams[diagrams.length - 1];
  // A browser would show the title as a tooltip over the whole diagram.
  chosen.querySelector("title")?.remove();
  // A diagram with very many lanes scrolls sideways, because it would become illegible.
  chosen.setAttribute("style", `min-width: ${Number(chosen.getAttribute("width")) * 0.75}px`);
  return chosen;
}

/**
 * Says how the diagram relates to the run that the animation shows.
 *
 * @param {Failure} failure
 * @param {boolean} awaitsDiagram
 */
export function describeDiagram(failure, awaitsDiagram) {
  if (awaitsDiagram) {
    return "Glomers is looking for a smaller run and its source lines. The diagram may change.";
  }
  return failure.isOfAnotherRun
    ? "The diagram shows a shrunk run that fails in the same way. " +
        "Its times and values may differ from those of the animation."
    : "";
}
