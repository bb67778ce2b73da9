"use strict";
// What all scripts of the page share. Text from a run only ever becomes a text node.

import { colourOfType } from "./modules/colours.js";

const SECOND = 1e9;
const ui = Object.fromEntries([...document.querySelectorAll("[id]")].map(each => [each.id, each]));
const given = JSON.parse(ui.given.textContent);
const isSimulated = Boolean(given.parts);

/** What is shown: a run after its first `index` events, at the time `now`. */
const view = { run: null, index: 0, now: 0, playing: false, speed: 0.2, span: 2 * SECOND, chosen: [], followed: null, showsJson: false,
  /** Whether the diagram of a failure, once there is one, stands in place of the animation. */
  prefersDiagram: false };

const seconds = time => (time / SECOND).toFixed(3) + " s";
const count = new Intl.NumberFormat("en").format;
const plural = (number, thing) => `${count(number)} ${thing}${number === 1 ? "" : "s"}`;
const brief = (text, most = 200) => text.length > most ? text.slice(0, most) + "…" : text;
const some = (all, most = 8) => all.slice(0, most).join(", ") + (all.length > most ? ` and ${all.length - most} more` : "");
const clamp = (value, least, most) => Math.max(least, Math.min(most, value));
const isMap = value => value !== null && typeof value === "object" && !Array.isArray(value);

/** A foreign node's body may be what only a tolerant reader takes. */
function parsed(body) {
  try {
    return JSON.parse(body) ?? {};
  } catch {
    return {};
  }
}

/** The number of a sorted list's first items, for which something holds. */
function leading(list, holds) {
  let low = 0, high = list.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (holds(list[middle])) low = middle + 1;
    else high = middle;
  }
  return low;
}

// An item's `at` is the index of its event.
const past = (list, index = view.index) => leading(list, each => each.at < index);
const latest = (list, index) => list[past(list, index) - 1];
const recent = (list, most) => list.slice(Math.max(0, past(list) - most), past(list)).reverse();

/** An element such as "p.hint", with children; an object among them sets properties. */
function make(name, ...children) {
  const [tag, ...classes] = name.split(".");
  const made = document.createElement(tag);
  made.className = classes.join(" ");
  for (const child of children.flat().filter(Boolean)) {
    if (child.constructor === Object) Object.assign(made, child);
    else made.append(child);
  }
  return made;
}

/** Whether an element has yet to show these things; it is taken to show them from now on. */
function isStale(element, shown) {
  const before = element.shown;
  element.shown = shown;
  return before?.length !== shown.length || shown.some((each, i) => each !== before[i]);
}

/** Makes an element's children anew, but only if what they show has changed. */
function fill(element, shown, children) {
  if (!isStale(element, shown)) return;
  // Children that stay need no new layout, and keep the focus.
  const wanted = children().flat().filter(Boolean), staying = new Set(wanted);
  [...element.childNodes].filter(child => !staying.has(child)).forEach(child => child.remove());
  wanted.forEach((child, i) => {
    if (!element.childNodes[i]) element.append(child);
    else if (element.childNodes[i] !== child) element.childNodes[i].before(child);
  });
}
const write = (element, text) => fill(element, [text], () => [text]);

const ink = {};
const HUES = ["#3b82f6", "#14a8a0", "#c9971a", "#e0629a", "#7c9a2d", "#8d7b68", "#64748b"];
const hue = number => HUES[number % HUES.length];
function readInks() {
  const style = getComputedStyle(document.body);
  for (const name of ["back", "rule", "text", "dim", "good", "bad", "warn", "accent", "value"]) {
    ink[name] = style.getPropertyValue("--" + name);
  }
}
const sign = (glyph, colour) => make("i", glyph, { style: "color:" + colour, ariaHidden: true });
const legend = (element, entries) => fill(element, [entries.join()], () =>
  entries.filter(Boolean).map(([glyph, colour, words]) => make("span", sign(glyph, colour), words)));

/** Clears a canvas, and draws on it in CSS pixels. */
class Pen {
  constructor(canvas) {
    this.width = canvas.clientWidth;
    this.height = canvas.clientHeight;
    const width = Math.round(this.width * devicePixelRatio), height = Math.round(this.height * devicePixelRatio);
    if (canvas.width !== width || canvas.height !== height) Object.assign(canvas, { width, height });
    this.context = canvas.getContext("2d");
    this.context.setTransform(devicePixelRatio, 0, 0, devicePixelRatio, 0, 0);
    this.context.clearRect(0, 0, this.width, this.height);
    Object.assign(this.context, { font: "11px Inter, system-ui, sans-serif", textBaseline: "middle" });
  }

  use(colour, alpha = 1, width = 1, dashed = false) {
    const style = [colour, alpha, width, dashed].join();
    if (style !== this.style) {
      this.style = style;
      Object.assign(this.context, { strokeStyle: colour, fillStyle: colour, globalAlpha: alpha, lineWidth: width });
      this.context.setLineDash(dashed ? [4, 4] : []);
    }
    return this;
  }

  line(...points) {
    this.context.beginPath();
    points.forEach(({ x, y }) => this.context.lineTo(x, y));
    this.context.stroke();
    return this;
  }

  head(from, to, size) {
    const angle = Math.atan2(to.y - from.y, to.x - from.x);
    const barb = turn => ({ x: to.x - size * Math.cos(angle + turn), y: to.y - size * Math.sin(angle + turn) });
    this.line(barb(0.45), to, barb(-0.45));
  }

  cross({ x, y }, size) {
    for (const rise of [size, -size]) this.line({ x: x - size, y: y - rise }, { x: x + size, y: y + rise });
  }

  dot({ x, y }, radius) {
    this.context.beginPath();
    this.context.arc(x, y, radius, 0, 2 * Math.PI);
    this.context.fill();
  }

  box(x, y, width, height) {
    this.context.fillRect(x, y, width, height);
  }

  text(words, x, y, align = "center") {
    this.context.textAlign = align;
    this.context.fillText(words, x, y);
  }
}

const between = (from, to, share) => ({ x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share });

/** Of lines that were drawn, each `from` a point `to` another, the one that a pointer is at. */
function pointedAt(lines, { offsetX: x, offsetY: y }) {
  let found = null, least = 10;
  for (const line of lines) {
    const { from, to } = line, dx = to.x - from.x, dy = to.y - from.y;
    const foot = between(from, to, clamp(((x - from.x) * dx + (y - from.y) * dy) / (dx * dx + dy * dy || 1), 0, 1));
    const distance = Math.hypot(foot.x - x, foot.y - y);
    if (distance <= least) [found, least] = [line, distance];
  }
  return found;
}
