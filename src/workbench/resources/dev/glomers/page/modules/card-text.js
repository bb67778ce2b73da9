// Fits text onto the cards of nodes and services, so that none of it is cut off. The text is
// measured on a canvas, because measuring elements would force a layout in each frame.

import { element } from "./picture-elements.js";

/** The font size of a note, in pixels. */
const NOTE_SIZE = 11;

/** The pixels by which the page may draw a note wider than the canvas has measured it. */
const NOTE_SLACK = 4;

const ruler = /** @type {CanvasRenderingContext2D} */ (
  document.createElement("canvas").getContext("2d")
);
const fontFamily = getComputedStyle(document.body).fontFamily;

/**
 * @param {string} text
 * @param {number} size the font size, in pixels
 * @param {boolean} isBold
 */
function widthOf(text, size, isBold) {
  ruler.font = `${isBold ? "bold " : ""}${size}px ${fontFamily}`;
  // Cards use tabular digits, which are all as wide as a zero.
  return ruler.measureText(text.replace(/\d/g, "0")).width;
}

/**
 * Creates one line of text, and scales its fonts down if the line would be too wide.
 *
 * @param {number} width in pixels
 * @param {{tag: string, text?: string | false, size: number}[]} parts a part without text is left
 *     out, and every tag except "small" is measured as bold
 */
export function fittedLine(width, parts) {
  const present = parts.filter((part) => part.text);
  const neededWidth = present.reduce(
    (sum, { tag, text, size }) => sum + widthOf(String(text), size, tag !== "small"),
    0,
  );
  const scale = Math.min(1, (width - 1) / neededWidth);
  const children = present.map(({ tag, text, size }) => {
    const child = element(tag, String(text));
    child.style.fontSize = `${size * scale}px`;
    return child;
  });
  return element("span", children);
}

/**
 * Creates a note from the first of its versions that fits. The note is empty if no version fits.
 *
 * @param {number} width in pixels
 * @param {number} maxLines
 * @param {string[]} versions from the longest to the shortest
 */
export function fittedNote(width, maxLines, versions) {
  const lines = versions
    .map((version) => wrap(version, width - NOTE_SLACK))
    .find((wrapped) => wrapped && wrapped.length <= maxLines);
  const note = element("small.note", lines?.join("\n"));
  note.style.fontSize = `${NOTE_SIZE}px`;
  return note;
}

/**
 * Breaks a note into lines at its spaces. Returns null if a word is too wide for a line.
 *
 * @param {string} text
 * @param {number} width
 */
function wrap(text, width) {
  const fits = (/** @type {string} */ line) => widthOf(line, NOTE_SIZE, false) <= width;
  /** @type {string[]} */
  const lines = [];
  for (const word of text.split(/\s+/)) {
    const extended = `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && fits(extended)) {
      lines[lines.length - 1] = extended;
    } else if (fits(word)) {
      lines.push(word);
    } else {
      return null;
    }
  }
  return lines;
}
