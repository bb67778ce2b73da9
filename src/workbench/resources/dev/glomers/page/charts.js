// What has time as its axis: the overview, the space-time diagram and the latencies.

import { axisTicks, completionRates } from "./modules/rates.js";

const LEFT = 58, RIGHT = 14, MOST_LINES = 4000, MOST_LABELLED = 24;
const charts = { diagram: [], latencies: [], hiddenTypes: new Set(), hiddenKinds: new Set() };
const outcomeInk = outcome => ({ ok: ink.good, fail: ink.bad, info: ink.warn })[outcome];

function shadeFaults(pen, run, x, height) {
  for (const { time, end } of [...run.faults, ...run.stops.filter(stop => !stop.isPartOfFault)]) {
    pen.use(ink.bad, 0.09).box(x(time), 0, x(Math.min(end, run.end)) - x(time), height);
  }
}

/** Draws the times below a chart; returns where a time is. */
function timeAxis(pen, from, span) {
  const x = time => LEFT + (time - from) / span * (pen.width - LEFT - RIGHT);
  const rough = span * 80 / pen.width, power = 10 ** Math.floor(Math.log10(rough));
  const tick = power * [1, 2, 5, 10].find(times => times * power >= rough);
  for (let time = Math.ceil(from / tick) * tick; time <= from + span; time += tick) {
    pen.use(ink.rule, 0.6).box(x(time), 0, 1, pen.height - 16);
    const label = Number((time / SECOND).toFixed(6)) + " s";
    if (x(time) + pen.context.measureText(label).width / 2 <= pen.width) pen.use(ink.dim).text(label, x(time), pen.height - 7);
  }
  return x;
}

/** Buttons that hide and show what has their colour. */
function chips(element, names, colourOf, hidden, redraw) {
  fill(element, [...names], () => names.map((name, i) => make("button.chip", sign("●", colourOf(name, i)), name, {
    ariaPressed: !hidden.has(name),
    onclick() {
      if (!hidden.delete(name)) hidden.add(name);
      this.ariaPressed = !hidden.has(name);
      redraw();
    },
  })));
}

const looks = (run, canvas) => [run, run.events.length, run.finds.length, ink.back, canvas.clientWidth, canvas.clientHeight];

function drawOverview(run) {
  if (!isStale(ui.overview, [...looks(run, ui.overview), Math.round(view.now / run.end * ui.overview.clientWidth)])) return;
  const pen = new Pen(ui.overview), x = time => time / run.end * (pen.width - 2);
  shadeFaults(pen, run, x, pen.height);
  const before = pixel => leading(run.messages, each => x(each.time) < pixel);
  const counts = Array.from({ length: pen.width / 4 }, (_, i) => before(4 * i + 4) - before(4 * i)), most = Math.max(1, ...counts);
  pen.use(ink.dim, 0.6);
  counts.forEach((each, i) => pen.box(4 * i, pen.height, 3, -Math.sqrt(each / most) * (pen.height - 8)));
  run.finds.forEach(find => pen.use(ink.bad).text("▼", Math.min(x(find.time), pen.width - 7), 5));
  acts().forEach(act => pen.use(ink.accent).text("▼", x(timeOf(act)), 5));
  pen.use(ink.accent).box(x(view.now), 0, 2, pen.height);
  Object.assign(ui.overview, { ariaValueMax: run.end / SECOND, ariaValueNow: view.now / SECOND });
}

/** A message that waits runs along the lane of its receiver, just above the line of the outage. */
function drawWait(pen, { lost }, arrival, endX) {
  const start = { x: arrival.x, y: arrival.y - 5 }, end = { x: endX, y: start.y };
  pen.line(start, end).dot(start, 2.5);
  if (lost) pen.use(ink.bad).cross(end, 3);
  else pen.head(start, end, 5);
}

function drawDiagram(run) {
  const { now, followed } = view, span = Math.min(view.span, run.end), width = ui.diagram.clientWidth - LEFT - RIGHT;
  // The diagram stands still while the moment is in it: to draw it for each step would cost frames.
  const stays = now >= charts.from && now <= charts.from + span * 0.95;
  const from = charts.from = clamp(stays ? charts.from : now - span * (view.playing ? 0.2 : 0.7), 0, run.end - span);
  ui.future.style.translate = Math.round(LEFT + (now - from) / span * width) + "px";
  if (!isStale(ui.diagram, [...looks(run, ui.diagram), from, span, followed, ...charts.hiddenTypes])) return;
  const pen = new Pen(ui.diagram), x = timeAxis(pen, from, span), bottom = pen.height - 18;
  const lane = (bottom - 4) / run.lanes.length, y = new Map(run.lanes.map((id, i) => [id, 4 + (i + 0.5) * lane]));
  const inside = (list, longest) => {
    const all = list.slice(leading(list, each => each.time < from - longest), leading(list, each => each.time <= from + span))
      .filter(each => each.end >= from);
    // More lines than that are one blot, and take long.
    return all.filter((each, i) => i % Math.ceil(all.length / MOST_LINES) === 0 || followed?.carriers.has(each));
  };
  shadeFaults(pen, run, x, bottom);
  y.forEach(at => pen.use(ink.rule).box(LEFT, at - 0.5, pen.width, 1));
  charts.diagram = [];
  const messages = inside(run.messages, run.longestWay).filter(each => !charts.hiddenTypes.has(each.type)), few = messages.length < 150;
  for (const message of messages) {
    const { time, end, src, dest } = message, carries = followed?.carriers.has(message), landing = endOfFlight(message), lost = message.lost && !waits(message);
    const start = { x: x(time), y: y.get(src) }, due = landing === Infinity ? time + run.latency : Math.max(landing, lost ? time + run.latency : 0);
    const to = between(start, { x: x(due), y: y.get(dest) }, lost ? 0.6 : 1), alpha = carries ? 1 : followed ? 0.2 : few ? 0.9 : 0.5;
    pen.use(carries ? ink.value : message.colour, alpha, carries && few ? 2 : 1).line(start, to);
    if (waits(message)) drawWait(pen, message, to, x(Math.min(end, run.end)));
    else if (lost) pen.use(ink.bad, alpha).cross(to, 3);
    else if (few) pen.head(start, to, 5);
    charts.diagram.push({ from: start, to, message });
  }
  for (const { name, status, time, end } of run.stops) {
    const at = y.get(name);
    pen.use(status === "killed" ? ink.bad : ink.warn, 1, 4, true).line({ x: x(Math.max(time, from - span)), y: at }, { x: x(clamp(end, from - span, from + span)), y: at });
  }
  const operations = inside(run.operations, 5 * SECOND), labelEnds = new Map();
  // Without messages around them, a few operations would be nothing but dots.
  const hasRoomForLabels = operations.length + messages.length <= MOST_LABELLED && lane >= 20;
  for (const operation of operations) {
    const start = { x: x(operation.time) - 1, y: y.get(operation.node) + 1 }, to = { x: x(Math.min(operation.end, run.end)) + 2, y: start.y };
    pen.use(outcomeInk(operation.outcome), 0.7).box(start.x, start.y, to.x - start.x, clamp(lane / 3, 1, 3));
    charts.diagram.push({ from: start, to, operation });
    if (hasRoomForLabels && operation.request && start.x >= (labelEnds.get(operation.node) ?? LEFT)) {
      const label = brief(describeTask(operation), 40);
      pen.use(ink.text).text(label, start.x, start.y - 9, "left");
      labelEnds.set(operation.node, start.x + pen.context.measureText(label).width + 8);
    }
  }
  pen.use(ink.back).box(0, 0, LEFT, bottom);
  run.lanes.filter((id, i) => i % Math.ceil(12 / lane) === 0).forEach(id => pen.use(ink.dim).text(id, LEFT - 8, y.get(id), "right"));
}

function labelCharts(run) {
  chips(ui.types, run.types, colourOfType, charts.hiddenTypes, changed);
  legend(ui.marks, [["▪", ink.good, "operation ok"], ["▪", ink.bad, "failed"], ["▪", ink.warn, "unknown"], ["┅", ink.bad, "killed"],
    ["┅", ink.warn, "paused"], run.stops.length > 0 && ["•→", ink.dim, "waits"], ["█", ink.bad + "30", "fault"], ["▂▅", ink.dim, "messages"], ["▼", ink.accent, "injected by you"], ["▼", ink.bad, "anomaly"]]);
}

function drawLatencies(run) {
  const pen = new Pen(ui.latencies), x = timeAxis(pen, 0, run.end), bottom = pen.height - 22;
  const y = nanos => bottom - clamp(Math.log10(nanos / 1e5) / 5, 0, 1) * (bottom - 8);
  const kinds = [...new Set(run.operations.map(each => each.kind))];
  shadeFaults(pen, run, x, bottom);
  ["≤ 0.1 ms", "1 ms", "10 ms", "100 ms", "1 s", "10 s"].forEach((label, i) => {
    pen.use(ink.rule, 0.6).box(LEFT, y(1e5 * 10 ** i), pen.width, 1);
    pen.use(ink.dim).text(label, LEFT - 4, y(1e5 * 10 ** i), "right");
  });
  charts.latencies = run.operations.filter(each => !charts.hiddenKinds.has(each.kind)).map(operation => {
    const at = { x: x(operation.time), y: y(Math.min(operation.end, run.end) - operation.time) };
    if (operation.outcome === "ok") pen.use(hue(kinds.indexOf(operation.kind)), 0.7).box(at.x - 1.5, at.y - 1.5, 3, 3);
    else pen.use(outcomeInk(operation.outcome)).cross(at, 3);
    return { from: at, to: at, operation };
  });
  chips(ui.kinds, kinds, (kind, i) => hue(i), charts.hiddenKinds, () => drawLatencies(view.run));
  legend(ui.outcomes, [["✕", ink.bad, "failed"], ["✕", ink.warn, "outcome unknown"], ["█", ink.bad + "30", "fault"]]);
  drawRates(run, kinds);
}

/** Draws the operations per second: the successful ones by kind, and the others by outcome. */
function drawRates(run, kinds) {
  const pen = new Pen(ui.rates), x = timeAxis(pen, 0, run.end), bottom = pen.height - 22;
  const shown = run.operations.filter(each => !charts.hiddenKinds.has(each.kind));
  const lines = [
    ...kinds.map((kind, i) => ({ name: kind + " ok", colour: hue(i), operations: shown.filter(each => each.outcome === "ok" && each.kind === kind) })),
    ...[["fail", "failed"], ["info", "outcome unknown"]].map(([outcome, name]) =>
      ({ name, colour: outcomeInk(outcome), dashed: true, operations: shown.filter(each => each.outcome === outcome) })),
  ].filter(line => line.operations.length > 0).map(line => ({ ...line, rates: completionRates(line.operations, run.end) }));
  const ticks = axisTicks(Math.max(1, ...lines.flatMap(line => line.rates.map(each => each.perSecond))));
  const y = perSecond => bottom - perSecond / ticks.at(-1) * (bottom - 8);
  shadeFaults(pen, run, x, bottom);
  for (const tick of ticks) {
    pen.use(ink.rule, 0.6).box(LEFT, y(tick), pen.width, 1);
    pen.use(ink.dim).text(count(tick) + "/s", LEFT - 4, y(tick), "right");
  }
  for (const { colour, dashed, rates } of lines) {
    pen.use(colour, 1, 1.5, dashed).line(...rates.flatMap(({ from, to, perSecond }) => [from, to].map(time => ({ x: x(time), y: y(perSecond) }))));
  }
  legend(ui.rateLegend, [...lines.map(({ name, colour, dashed }) => [dashed ? "┅" : "━", colour, name]), ["█", ink.bad + "30", "fault"]]);
}

/** Tells what a pointer is at. */
function showTip(lines, event) {
  const { message, operation } = pointedAt(lines, event) ?? {}, thing = message ?? operation;
  ui.tip.hidden = !thing;
  if (!thing) return;
  const ended = thing.end < Infinity, json = message ? message.body : [JSON.stringify(operation.request), operation.reply].join("\n").trim();
  const delivery = message ?? operation.delivery;
  const fate = delivery?.end < Infinity && (waits(delivery) || (operation && delivery.lost)) ? describeEnd(delivery)
    : thing.lost ? `It is lost, because ${describeLoss(thing.lost)}.`
    : ended ? `It takes ${((thing.end - thing.time) / 1e6).toFixed(1)} ms.` : "Its end is not recorded.";
  const sentences = message ? describeSending(message) : describeInvocation(operation) + (ended ? " " + describeCompletion(operation) : "");
  ui.tip.replaceChildren(make("p", `${seconds(thing.time)}: ${sentences} ${fate}`), view.showsJson ? make("code", brief(json, 400)) : "");
  ui.tip.style.left = clamp(event.clientX + 12, 0, innerWidth - ui.tip.offsetWidth - 16) + "px";
  ui.tip.style.top = Math.max(0, event.clientY - ui.tip.offsetHeight - 12) + "px";
}
