// What became of a value. Nodes that number their items (see Observed) say who has it; of others, messages are searched.

/** The value that a request writes, and its key if it has one; nothing for a read. */
function writtenBy(request) {
  const write = Array.isArray(request.txn) && request.txn.findLast(each => Array.isArray(each) && each[0] !== "r");
  const value = write ? write[2] : request.message ?? request.element ?? request.msg ?? request.to ?? request.value;
  return value === undefined ? request.delta && { delta: request.delta } : { value, key: write ? write[1] : request.key };
}

const canFollow = ({ written, outcome, item }) => written && outcome !== "fail" && (item || !written.delta);
const anywhere = (json, holds) => holds(json)
  || (json !== null && typeof json === "object" && Object.values(json).some(each => anywhere(each, holds)));
const readBy = operation => operation.read ??= parsed(operation.answer).messages ?? parsed(operation.answer).value ?? [];

function wayOfItem(run, { item: [life, number], written }, later) {
  const isIn = ({ has, added }) => has?.[life] >= number || (added?.[0] === life && added[1] >= number);
  const carriers = later.filter(({ body, dest, at }) => {
    // A counter's later total stands for the add too.
    const replaces = written.delta && run.nodes.has(dest) && !isIn(run.state(dest, at).holds);
    const covers = (from, items) => items?.length > 0 && (from < number || replaces) && number <= from + items.length;
    // Gossip's Extent, and Raft's LogEntry and Requests
    return body.includes(life) && anywhere(parsed(body), part => (part?.[0] === life && covers(part[1], part[2]))
      || (part?.[1] === life && part[2] === number) || (part?.session === life && covers(part.present, part.commands)));
  });
  const signs = run.ids.flatMap(id => run.nodes.get(id).states.flatMap((state, i, all) => {
    if (i === 0 || isIn(state.holds) === isIn(all[i - 1].holds)) return [];
    // What a node holds follows the message that it has handled, and those that it sent meanwhile.
    const by = later.findLast(each => each.dest === id && each.end === state.time && each.endAt < state.at && !each.lost);
    return { ...state, id, has: isIn(state.holds), by };
  }));
  return { carriers, signs };
}

function wayOfText(run, { written: { value, key }, node, reached }, later) {
  const names = wanted => part => String(part) === String(wanted) || (isMap(part) && Object.hasOwn(part, wanted));
  const carriers = later.filter(({ body }) => {
    const { msg_id, in_reply_to, ...own } = body.includes(value) ? parsed(body) : {};
    return anywhere(own, names(value)) && (key === undefined || anywhere(own, names(key)));
  });
  const reads = run.ids.flatMap(id => run.nodes.get(id).reads).filter(({ operation }) => operation.at > reached.at);
  const signs = [
    { ...reached, id: node, has: true },
    ...carriers.filter(by => !by.lost && by.end < Infinity).map(by => ({ at: by.endAt, time: by.end, id: by.dest, has: true, by })),
    ...run.stops.filter(stop => stop.status === "killed").map(stop => ({ ...stop, id: stop.name, has: false })),
    ...reads.map(read => ({ ...read, id: read.operation.node, has: anywhere(readBy(read.operation), names(value)) })),
  ];
  return { carriers, signs, byText: true };
}

/** The messages that carried an operation's value, and the steps of its way, in which a node gets or loses it. */
function wayOf(run, operation) {
  const { node, item, reached } = operation;
  const later = run.messages.slice(past(run.messages, operation.at));
  const numbers = run.nodes.get(node).states.some(state => state.holds.added);
  const find = item ? wayOfItem : reached && !numbers ? wayOfText : () => ({ carriers: [], signs: [] });
  const { carriers, signs, byText } = find(run, operation, later);
  const steps = [], having = new Set();
  const add = (step, words) => steps.push({ ...step, tell: () => words });
  for (const each of signs.sort((a, b) => a.at - b.at)) {
    const { id, has, by, status, operation: read } = each;
    if (has && !having.has(id)) {
      having.add(id);
      if (!steps.length) add({ ...each, by: null }, `${id} receives it first, from a client.`);
      else add(each, by ? `${id} receives it in ${by.src}'s ${by.type} message.` : id + (read ? " returns it in a read." : " recovers it from its disk."));
    } else if (!has && having.delete(id)) {
      add({ ...each, bad: true }, id + (status === "killed" ? " is killed, and forgets it." : read ? " omits it in a read." : " drops it."));
    }
  }
  const { delivery } = operation;
  if (delivery && waits(delivery)) add({ at: delivery.at, time: delivery.time }, describeWait(delivery));
  if (delivery?.lost || (delivery?.redelivered && reached)) add({ at: delivery.endAt, time: delivery.end, bad: Boolean(delivery.lost) }, describeEnd(delivery));
  for (const alike of Map.groupBy(carriers, ({ src, dest, lost }) => [src, dest, lost].join()).values()) {
    const [{ src, dest, type, lost, endAt: at, end: time }] = alike;
    const more = alike.length > 1 ? ` The same happens to ${plural(alike.length - 1, "later message")}.` : "";
    if (lost) add({ at, time, bad: true, lost: alike[0] }, `The ${type} message from ${src} to ${dest} is lost with it, because ${describeLoss(lost)}.${more}`);
    else if (!byText && !run.nodes.has(dest) && time < Infinity) add({ at, time }, `${src} writes it to ${dest}.`);
  }
  if (operation.outcome === "ok") add({ at: operation.endAt, time: operation.end }, `${node} acknowledges it.`);
  return { operation, byText, carriers: new Set(carriers), steps: steps.sort((a, b) => a.at - b.at) };
}

const hasFollowed = id => Boolean(view.followed?.steps.findLast(step => step.id === id && step.at < view.index)?.has);

/** What a node that shows nothing had at its last read, and what that lacked of all that was acknowledged before. */
function lastRead(run, id) {
  const { operation } = latest(run.nodes.get(id).reads) ?? {};
  if (!operation || operation.shows) return operation?.shows ?? {};
  const read = readBy(operation);
  const written = run.operations.filter(each => each.written && each.outcome === "ok" && each.endAt < operation.at).map(each => each.written);
  if (!Array.isArray(read)) return operation.shows = { "last read": read, acknowledged: written.reduce((sum, each) => sum + each.delta, 0) };
  const values = new Set(read);
  return operation.shows = { "in last read": values.size, lacks: written.map(each => each.value).filter(value => !values.has(value)) };
}
