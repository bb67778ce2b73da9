// The nodes as cards, and links and messages between them.

import { fittedLine, fittedNote } from "./modules/card-text.js";
import { describeNode, describeService } from "./modules/pictures.js";

const CARD_SIZES = [[196, 92], [150, 86], [132, 84], [116, 82], [58, 42], [46, 36], [34, 34]];
const cluster = { places: new Map(), size: CARD_SIZES[0], lines: [] };

/** Points on an ellipse, as many cards apart from each other as can be. */
function ring(many, width, height, [wide, high]) {
  const rx = Math.min((width - wide) / 2 - 6, height * (many < 3 ? 0.55 : 1.05)), ry = (height - high) / 2 - 6, start = many === 2 && rx > ry ? -90 : 0;
  const points = Array.from({ length: 2881 }, (_, i) => (start + i / 8) * Math.PI / 180)
    .map(angle => ({ x: width / 2 + rx * Math.sin(angle), y: height / 2 - ry * Math.cos(angle), way: 0 }));
  points.reduce((a, b) => Object.assign(b, { way: a.way + Math.max(Math.abs(b.x - a.x) / wide, Math.abs(b.y - a.y) / high) }));
  return Array.from({ length: many }, (_, i) => points.find(point => point.way >= points.at(-1).way * i / many));
}

/** Three cards in the corners of a narrow area, where a ring would waste room, and perhaps a store between them. */
function triangle(hasStore, width, height, [wide, high]) {
  const rx = (width - wide) / 2 - 6, ry = Math.min((height - high) / 2 - 6, width / 2);
  const at = (right, down) => ({ x: width / 2 + right * rx, y: height / 2 + down * ry });
  return [at(0, -1), at(-1, 1), at(1, 1), ...hasStore ? [at(0, 0.15)] : []];
}

/** The largest cards that do not touch: on a ring, with a hub or the stores inside it; or else in rows. */
function layOut({ lanes, ids }, hub) {
  ui.cluster.style.minHeight = "";
  const width = ui.cluster.clientWidth, height = ui.cluster.clientHeight;
  const inner = lanes.filter(id => id === hub || !ids.includes(id) || lanes.length === 1), outer = lanes.filter(id => !inner.includes(id));
  // Between two nodes a store would hide their link.
  if (outer.length === 2) outer.unshift(...inner.splice(0));
  for (const size of CARD_SIZES) {
    const gap = size[0] > 100 ? 22 : 3;
    const isTriangle = outer.length === 3 && inner.length <= 1 && width < 620;
    // The link between the lower two cards must be long enough to show a message, and to leave room for a store.
    if (isTriangle && width - 12 - 2 * size[0] < (inner.length ? size[0] - 20 : 60)) continue;
    const points = isTriangle ? triangle(inner.length > 0, width, height, size) : [...ring(outer.length, width, height, size),
      ...inner.map((id, i) => ({ x: width / 2 + (i - (inner.length - 1) / 2) * (size[0] + 30), y: height / 2 }))];
    const apart = (a, b) => a === b || Math.abs(a.x - b.x) >= size[0] + gap || Math.abs(a.y - b.y) >= size[1] + gap;
    if (points.every(a => points.every(b => apart(a, b)))) return { size, places: new Map([...outer, ...inner].map((id, i) => [id, points[i]])) };
  }
  const columns = Math.floor(width / 66), place = i => ({ x: (i % columns + 0.5) * width / columns, y: Math.floor(i / columns) * 60 + 30 });
  ui.cluster.style.minHeight = Math.ceil(lanes.length / columns) * 60 + "px";
  return { size: CARD_SIZES.at(-2), places: new Map(lanes.map((id, i) => [id, place(i)])) };
}

function placeCards(run) {
  fill(ui.nodes, run.lanes, () => run.lanes.map(id => run.nodes.has(id)
    ? make("button.node", { name: id, onclick: event => choose(event.shiftKey ? [...view.chosen.slice(0, 1), id] : [id]) })
    : make("button.node.service", { name: id, tabIndex: -1 })));
  const hub = run.ids.length > 7 && run.nodes.get(run.ids[0]).states.slice(0, 5).some(state => state.holds.role === "hub") && run.ids[0];
  const room = [run.lanes, hub, ui.cluster.clientWidth, ui.cluster.clientHeight].join();
  if (room === cluster.room) return;
  const { size, places } = Object.assign(cluster, layOut(run, hub), { room });
  ui.nodes.className = size[0] < 100 ? "small" : "";
  for (const card of ui.nodes.children) {
    const { x, y } = places.get(card.name);
    card.style = `left:${x}px;top:${y}px;width:${size[0]}px;height:${size[1]}px`;
  }
}

function shownBy(id) {
  const { holds: { added, termStarts, commands, ...holds }, status } = view.run.state(id);
  return Object.keys(holds).length || status === "killed" ? holds : lastRead(view.run, id);
}
const progressOf = holds => Object.entries(holds).find(([, value]) => typeof value === "number");
const isUnheard = (from, to) => Object.values(latest(view.run.cuts).unheard).some(cut => cut[to]?.includes(from));
const gauge = (value, most) =>
  make("span.gauge", make(value < most ? "i.behind" : "i", { style: `width:${value >= most ? 100 : clamp(value / most, 0, 1) * 100}%` }));

/** The nodes whose group, in which messages pass both ways, holds no majority of the cluster. */
function cutOff({ ids }) {
  const seen = new Set();
  for (const id of ids) {
    if (seen.has(id)) continue;
    const group = new Set([id]);
    for (const one of group) for (const other of ids) if (!isUnheard(one, other) && !isUnheard(other, one)) group.add(other);
    if (group.size > ids.length / 2) return ids.filter(each => !group.has(each));
    group.forEach(each => seen.add(each));
  }
  return ids;
}

/** Why a follower's figures are ahead of its leader's, or a leader's behind; nothing if they are not. */
function whyAhead(run, id) {
  const own = run.state(id).holds, name = String(own.role).match(/^follows (\S+)$/)?.[1];
  if (own.role === "leader" && run.ids.some(other => run.state(other).holds.term > own.term)) {
    return `${id} leads an old term: it has received no message of the new one, and can commit nothing new.`;
  }
  if (!run.nodes.has(name)) return "";
  const leader = run.state(name).holds;
  if (leader.role !== "leader") return `${id} has not noticed that ${name} is no longer the leader.`;
  if (own.committed > leader.committed) return `${id} knows of a commit before its leader: a majority has the entries, and ${name} has not received the acknowledgement yet.`;
  return own.log > leader.log ? `${id} has entries of an earlier leader, which ${name} will replace.` : "";
}

const hasSmallCards = () => ui.nodes.className === "small";

/** The width that a card leaves for text, inside its border and padding. */
const cardTextWidth = () => cluster.size[0] - (hasSmallCards() ? 6 : 20);

/** What a card says about a node's data: a headline, a gauge, and a note in versions from long to short. */
function cardContent(run, id, holds, most) {
  const [unit, number] = progressOf(holds) ?? [];
  const [name, list] = Object.entries(holds).find(([, value]) => Array.isArray(value) && value.length) ?? [];
  const { operation } = latest(run.nodes.get(id).answered) ?? {};
  const notes = list ? [`${name} ${some(list, 4)}`, `${name} ${some(list, 1)}`, `${name}: ${list.length}`]
    : operation ? [describeCompletion(operation), `${describeTask(operation)}: ${operation.outcome}`, `${operation.kind}: ${operation.outcome}`] : [];
  return { headline: unit && count(number), unit: number === 1 && unit === "values" ? "value" : unit, progress: number, goal: most, notes };
}

function drawServiceCards(run) {
  const width = cardTextWidth();
  for (const card of [...ui.nodes.children].slice(run.ids.length)) {
    const { entries, warning } = describeService(run, card.name, view.index);
    fill(card, [width, warning, entries.join()], () => {
      card.classList.toggle("warned", Boolean(warning));
      const title = fittedLine(width, [{ tag: "b", text: card.name, size: hasSmallCards() ? 11 : 14 }]);
      const lines = entries.map(versions => fittedNote(width, 1, versions));
      return hasSmallCards() ? [title] : [title, lines, warning && make("small.warning", warning)];
    });
  }
}

function drawCards(run) {
  drawServiceCards(run);
  const shown = new Map(run.ids.map(id => [id, shownBy(id)])), apart = latest(run.cuts).apart ??= cutOff(run);
  const most = Math.max(...[...shown.values()].map(holds => progressOf(holds)?.[1] ?? -Infinity));
  for (const card of [...ui.nodes.children].slice(0, run.ids.length)) {
    const id = card.name, holds = shown.get(id), { status } = run.state(id), width = cardTextWidth(), small = hasSmallCards();
    const { headline, unit, progress, goal, notes } = describeNode(run, id, view.index) ?? cardContent(run, id, holds, most);
    const ahead = whyAhead(run, id), has = hasFollowed(id), chosen = view.chosen.includes(id), runs = status === "running";
    const waiting = run.nodes.get(id).affected.filter(message => isWaiting(message, view)).length;
    fill(card, [width, status, waiting, headline, progress, goal, !small && notes[0], holds.role, ahead, has, chosen, apart.includes(id)], () => {
      card.className = `node ${status === UNBORN.status ? "unborn" : status}${has ? " has" : ""}`;
      card.ariaPressed = chosen;
      card.title = ahead;
      const nameSize = small ? 11 : 14, detail = text => ({ tag: "small", text: !small && text && " " + text, size: 11.5 });
      const title = [{ tag: "b", text: id, size: nameSize }, { tag: "b.bad", text: apart.includes(id) && "⊘", size: nameSize }, detail(holds.role)];
      const figure = [{ tag: "strong", text: runs ? headline : status, size: small ? 11 : 18 },
        { tag: "b.info", text: runs && ahead && "*", size: nameSize }, detail(runs && unit)];
      return [fittedLine(width, title), (headline || !runs) && fittedLine(width, figure),
        unit && gauge(progress, goal), runs && !small && fittedNote(width, 2, notes),
        waiting > 0 && make("span.queue", count(waiting), !small && " waiting", { title: "Messages and requests that wait at this node" })];
    });
  }
  const isAheadOfHub = holds => progressOf(holds)?.[1] > progressOf(shown.get(String(holds.role).replace("leaf of ", "")) ?? {})?.[1];
  const ofLeaves = [...shown.values()].some(isAheadOfHub) ? "A leaf differs from its hub by what the next batches will bring." : "";
  write(ui.remark, run.ids.map(id => whyAhead(run, id)).find(Boolean)?.replace(/^/, "* ") ?? ofLeaves);
  const [unit] = [...shown.values()].map(progressOf).find(Boolean) ?? [];
  const fullGauge = run.ids.some(id => describeNode(run, id, view.index)) ? "up to date" : unit && "behind no other node";
  legend(ui.legend, [
    ...run.types.slice(0, 9).map(type => ["●", colourOfType(type), type]), ["✕", ink.bad, "lost"],
    fullGauge && ["▬", ink.good, fullGauge], fullGauge && ["▬", ink.warn, "behind"], ["╌╌", ink.bad, "partition"], ["╌→", ink.bad, "one way"],
    run.stops.length > 0 && hasSmallCards() && ["▮", ink.warn, "messages that wait"], apart.length > 0 && ["⊘", ink.bad, "cut off from a majority"], view.followed && ["■", ink.value, "holds or carries the value"]]);
}

/** The line from the edge of one card to that of another, shifted to its right. */
function wire(src, dest, shift = 0) {
  const a = cluster.places.get(src), b = cluster.places.get(dest), dx = b.x - a.x, dy = b.y - a.y, length = Math.hypot(dx, dy) || 1;
  const inside = Math.min(0.5, (cluster.size[0] / 2 + 3) / Math.abs(dx), (cluster.size[1] / 2 + 3) / Math.abs(dy));
  const at = share => ({ x: a.x + dx * share - dy / length * shift, y: a.y + dy * share + dx / length * shift });
  return { from: at(inside), to: at(1 - inside), link: [src, dest] };
}

/** The half of a link is cut that ends at a node which hears nothing over it. */
function drawLink(pen, [one, other], faint) {
  const line = wire(one, other), middle = between(line.from, line.to, 0.5);
  const ends = [[line.from, isUnheard(other, one)], [line.to, isUnheard(one, other)]], half = ends[0][1] !== ends[1][1];
  cluster.lines.push(line);
  if (view.chosen.includes(one) && view.chosen.includes(other)) pen.use(ink.accent, 0.3, 8).line(line.from, line.to);
  for (const [end, deaf] of ends) {
    pen.use(deaf ? ink.bad : half ? ink.dim : ink.rule, faint ? 0.55 : 1, faint ? 1 : 1.5, deaf).line(middle, end);
    if (half && !deaf) pen.head(middle, end, 9);
  }
}

function drawCluster(run) {
  const many = run.ids.length > 7, { followed, now, index } = view;
  const moment = [now, past(run.messages), latest(run.steps)?.message, latest(run.cuts), followed && index];
  if (!isStale(ui.links, [...looks(run, ui.links), ...moment, cluster.room, followed, view.chosen, view.speed, view.playing])) return;
  const pen = new Pen(ui.links);
  cluster.lines = [];
  // Of many links only those in use are drawn.
  const used = many ? run.messages.slice(leading(run.messages, each => each.time < now - 2 * SECOND), past(run.messages)) : [...run.links.values()];
  const links = [...used.map(each => [each.src, each.dest]), view.chosen, ...Object.keys(latest(run.cuts).unheard).map(name => name.split(" ").slice(1)),
    ...many ? [] : run.ids.flatMap((one, i) => run.ids.slice(0, i).map(other => [one, other]))];
  new Map(links.filter(link => link.length === 2).map(link => [link.toSorted().join(), link])).forEach(link => drawLink(pen, link, many));

  for (const { by, lost } of followed?.steps.filter(step => step.at < index && ((step.has && step.by) || step.lost)) ?? []) {
    const { from, to } = wire((by ?? lost).src, (by ?? lost).dest, many ? 0 : 5), end = lost ? between(from, to, 0.5) : to;
    pen.use(ink.value, 0.9, 2).line(from, end);
    if (lost) pen.use(ink.bad, 1, 2.5).cross(end, 6);
    else pen.head(from, to, 9);
  }

  // A message that takes no time is still seen for a moment.
  const least = Math.min(view.speed, 5) * 0.25 * SECOND, step = latest(run.steps);
  const current = !view.playing && step?.time === now && step.message;
  const first = leading(run.messages, each => each.time < now - Math.max(least, run.longestFlight, run.latency));
  const recentlySent = run.messages.slice(first, past(run.messages)).slice(-2000);
  for (const message of new Set([...recentlySent, ...current ? [current] : []])) {
    const landing = endOfFlight(message), hasLanded = waits(message) && landing <= now;
    const way = Math.max(least, landing < Infinity ? landing - message.time : run.latency, message.lost && !waits(message) ? run.latency : 0);
    const over = message.endAt < index, lost = over && message.lost, share = hasLanded || (message === current && over) ? 1 : (now - message.time) / way;
    if (share >= 1 && message !== current) continue;
    const { from, to, link } = wire(message.src, message.dest, many ? 2 : 5), reach = clamp(share, 0.04, lost && !message.outage ? 0.5 : 0.96);
    const at = between(from, to, reach), carries = followed?.carriers.has(message), alpha = followed && !carries ? 0.3 : 1;
    const colour = carries ? ink.value : message.colour;
    pen.use(colour, alpha / 2, 2.5).line(between(from, to, message === current ? 0 : Math.max(0, reach - 0.2)), at);
    if (lost && share >= 0.5) pen.use(ink.bad, alpha, 2.5).cross(at, 5);
    else pen.use(colour, alpha).dot(at, message === current ? 7 : 4.5);
    cluster.lines.push({ from: at, to: at, link, message });
  }
}
