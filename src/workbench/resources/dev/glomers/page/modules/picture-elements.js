// The building blocks that all pictures share. Text from a run only ever becomes a text node.

/** @typedef {Node | string | false | undefined} Child A falsy child is left out. */

/** The hues that tell neighbouring terms or transactions apart. Red is reserved for anomalies. */
const HUES = [215, 150, 35, 285, 185, 330, 85, 250];

/** The width of the ellipsis that stands for omitted cells, as a fraction of a cell's width. */
const GAP_WIDTH = 0.4;

/**
 * Creates an element.
 *
 * @param {string} selector a tag name and any classes, such as "span.cell.polled"
 * @param {(Child | Child[])[]} children
 */
export function element(selector, ...children) {
  const [tag, ...classes] = selector.split(".");
  const created = document.createElement(tag);
  created.className = classes.join(" ");
  for (const child of children.flat()) {
    if (child) {
      created.append(child);
    }
  }
  return created;
}

/**
 * Makes an element's children equal to the given nodes, but keeps the descendants that are equal
 * already. An event changes only a few cells, and the browser need not lay out the others again.
 *
 * @param {Node} parent
 * @param {Node[]} children
 */
export function updateChildren(parent, children) {
  const oldChildren = [...parent.childNodes];
  oldChildren.slice(children.length).forEach((oldChild) => oldChild.remove());
  children.forEach((child, position) => {
    const oldChild = oldChildren[position];
    if (!oldChild) {
      parent.appendChild(child);
    } else if (!oldChild.isEqualNode(child)) {
      const differsOnlyInChildren = oldChild.cloneNode().isEqualNode(child.cloneNode());
      if (differsOnlyInChildren) {
        updateChildren(oldChild, [...child.childNodes]);
      } else {
        oldChild.replaceWith(child);
      }
    }
  });
}

/**
 * Creates a picture with its heading and its key, which is a sentence that explains the drawing.
 *
 * @param {string} className
 * @param {string} heading
 * @param {Child[]} key
 * @param {(Child | Child[])[]} content
 */
export function picture(className, heading, key, ...content) {
  const caption = element("figcaption", element("h2", heading), element("p", key));
  return element(`figure.${className}`, caption, ...content);
}

/**
 * Gives an element the colour that belongs to a term's or a transaction's number.
 *
 * @param {HTMLElement} target
 * @param {number} number
 */
export function tint(target, number) {
  target.style.setProperty("--hue", String(HUES[(number + HUES.length - 1) % HUES.length]));
  return target;
}

/**
 * Chooses the positions of a log to draw when the whole log does not fit. Positions are taken in
 * this order while there is room: the focus points, the landmarks, the focus points' neighbours.
 *
 * @param {object} log
 * @param {number} log.first the log's first position
 * @param {number} log.last the log's last position
 * @param {number[]} log.focusPoints
 * @param {number[]} log.landmarks
 * @param {number} room the available width, in cells
 * @returns {(number | null)[]} ascending positions, with null wherever positions are omitted
 */
export function choosePositions({ first, last, focusPoints, landmarks }, room) {
  const candidates = [...focusPoints, ...landmarks];
  for (let distance = 1; distance < room; distance++) {
    candidates.push(...focusPoints.flatMap((point) => [point - distance, point + distance]));
  }
  /** @type {Set<number>} */
  const chosen = new Set();
  const followsGap = (/** @type {number} */ position) =>
    position > first && !chosen.has(position - 1);
  for (const candidate of new Set(candidates)) {
    if (candidate >= first && candidate <= last) {
      chosen.add(candidate);
      if (chosen.size + GAP_WIDTH * [...chosen].filter(followsGap).length > room) {
        chosen.delete(candidate);
      }
    }
  }
  return [...chosen]
    .sort((a, b) => a - b)
    .flatMap((position) => (followsGap(position) ? [null, position] : [position]));
}

/**
 * Creates a row of cells. Rows with the same positions and the same cell width are aligned.
 *
 * @param {(number | null)[]} positions the result of {@link choosePositions}
 * @param {number} cellWidth in pixels
 * @param {(position: number) => HTMLElement} drawCell
 */
export function cellRow(positions, cellWidth, drawCell) {
  const cells = positions.map((position) =>
    position === null ? element("span.gap", "…") : drawCell(position),
  );
  const row = element("div.cells", cells);
  row.style.gridTemplateColumns = positions
    .map((position) => `${position === null ? cellWidth * GAP_WIDTH : cellWidth}px`)
    .join(" ");
  return row;
}
