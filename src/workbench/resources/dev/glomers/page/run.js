// A run's events, sorted into lists in which any moment is found by bisection: a step back costs no more than one on.

import { describeCompletion, describeFieldChanges, describeInvocation, describeSending, describeTask } from "./modules/captions.js";
import { describeFaultEnd, describeFaultStart, describeIntervention, describeLoss } from "./modules/faults.js";
import { nodeIds } from "./modules/node-ids.js";
import { countFates, describeEnd, describeWait, endOfFlight, isWaiting, waits } from "./modules/outages.js";

const PHASES = { faults: "The clients begin.", recovery: "The clients stop, and the cluster has time to recover.", "last operations": "The final operations begin." };
/** The events that speak of the whole run, and so have no place in its timeline. */
const AFTERWORDS = ["found", "end", "explained", "explaining", "again"];
const UNBORN = { at: -1, status: "not started", holds: {} };

class Run {
  events = [];
  /** The events that one steps through, each with a function that tells it; and those of note among them. */
  steps = [];
  notes = [];
  messages = [];
  operations = [];
  faults = [];
  stops = [];
  phases = [];
  finds = [];
  logs = [];
  cuts = [{ at: -1, unheard: {} }];
  /** The types of messages, the first message of each link, and a request of each type. */
  types = [];
  links = new Map();
  examples = new Map();
  numbered = new Map();
  /** The messages and the clients' requests that have not ended, by the IDs of their packets. */
  underway = new Map();
  /** The messages that can get a reply, by sender and msg_id. */
  requests = new Map();
  longestWay = 0;
  longestFlight = 0;
  end = 1;
  result = null;
  /** The diagrams of a failure. The first is of this run, and the last is the one to show. */
  failures = [];
  awaitsDiagram = false;

  constructor(setting) {
    this.setting = setting;
    this.ids = nodeIds(setting.options);
    this.lanes = [...this.ids];
    this.nodes = new Map(this.ids.map(id => [id, { states: [UNBORN], sent: [], answered: [], reads: [], waiting: new Set(), affected: [] }]));
    this.latency = setting.options["--latency"] * 1e6;
  }

  state(id, index) {
    return latest(this.nodes.get(id).states, index);
  }

  take(event) {
    const [name, time, ...rest] = event;
    this.here = { at: this.events.length, time };
    this.end = Math.max(this.end, time);
    if (!AFTERWORDS.includes(name)) this.events.push(event);
    // Some events matter only to the pictures, which read them from the list.
    EVENTS[name]?.apply(this, rest);
  }

  step(tell, message, json = () => message?.body) {
    this.steps.push({ ...this.here, tell, message, json });
  }

  note(words) {
    this.step(() => words);
    this.notes.push(this.steps.at(-1));
  }

  change(id, news) {
    const { states } = this.nodes.get(id);
    states.push({ ...states.at(-1), ...this.here, ...news });
  }

  become(id, status, words, news) {
    this.close(this.stops, id);
    if (status !== "running") this.stops.push({ ...this.here, name: id, status, end: Infinity });
    this.change(id, { status, ...news });
    if (this.phases.length || status !== "running") this.note(id + words);
    if (status !== "running") this.underwayTo(id).forEach(([, message]) => this.meetOutage(message, status));
  }

  underwayTo(id) {
    return [...this.underway].filter(([, message]) => message.dest === id);
  }

  send(number, message) {
    this.underway.set(number, message);
    const status = this.nodes.get(message.dest)?.states.at(-1).status;
    if (status === "killed" || status === "paused") this.meetOutage(message, status);
  }

  sendRequest(operation, number, due) {
    const request = { ...this.here, dest: operation.node, operation, due, end: Infinity, endAt: Infinity };
    this.send(number, request);
    return request;
  }

  /** Notes that the receiver of a message is down, so that the message waits once it is due. */
  meetOutage(message, status) {
    if (!message.outage) this.nodes.get(message.dest).affected.push(message);
    message.outage ??= status;
    message.waitsFrom ??= Math.max(message.due, this.here.time);
  }

  /** Notes that the receiver of a message is up again. A message that is not due yet has never waited. */
  leaveOutage(message) {
    if (message.waitsFrom > this.here.time) message.waitsFrom = undefined;
  }

  close(periods, name) {
    const open = periods.findLast(each => each.name === name);
    if (open?.end === Infinity) open.end = this.here.time;
  }

  arrive(number, lost) {
    const message = this.underway.get(number);
    if (!this.underway.delete(number)) return;
    Object.assign(message, { end: this.here.time, endAt: this.here.at, lost: message.overflowed ? "full" : lost });
    // A kill drops messages before its own event announces the outage.
    if (lost === "dead" && !message.outage) this.nodes.get(message.dest)?.affected.push(message);
    const { operation } = message;
    if (operation) {
      if (!lost) this.reach(operation);
      // The arrival of a request needs no step, unless something has come between it and its invocation.
      if (lost || waits(message)) this.step(() => describeEnd(message), undefined, () => JSON.stringify(operation.request));
    } else {
      this.longestWay = Math.max(this.longestWay, message.end - message.time);
      this.longestFlight = Math.max(this.longestFlight, endOfFlight(message) - message.time);
      this.step(() => describeEnd(message), message);
    }
  }

  reach(operation) {
    operation.reached ??= this.here;
    if (operation.written) this.nodes.get(operation.node).waiting.add(operation);
  }
}

const joinSentences = (...all) => all.filter(Boolean).join(" ");

/** Parsing every body would slow down the loading of a long run. */
const inReplyTo = body => body?.match(/"in_reply_to"\s*:\s*(\d+)/)?.[1];

function merged(old, news) {
  const all = { ...old };
  for (const [name, value] of Object.entries(news)) {
    if (value === null) delete all[name];
    else all[name] = isMap(value) ? merged(all[name], value) : value;
  }
  return all;
}

/** What each event of VisualizerTrace does to a run. */
const EVENTS = {
  sent(number, src, dest, type, body, reason, due) {
    if (!this.types.includes(type)) this.types.push(type);
    const message = { ...this.here, src, dest, type, body, reason, due, colour: colourOfType(type), end: Infinity, endAt: Infinity };
    const link = [src, dest].sort().join();
    if (!this.links.has(link)) {
      this.links.set(link, message);
      this.lanes = [...new Set([...this.lanes, src, dest])];
    }
    this.messages.push(message);
    this.send(number, message);
    this.nodes.get(src)?.sent.push(message);
    const id = body.match(/"msg_id"\s*:\s*(\d+)/)?.[1], repliedId = inReplyTo(body);
    if (id) this.requests.set(`${src} ${id}`, message);
    if (repliedId) message.request = this.requests.get(`${dest} ${repliedId}`);
    this.step(() => joinSentences(describeSending(message), describeWait(message)), message);
  },
  delivered(number) {
    // A user's program counts as having received what enters its stdin, but it reads that only when it resumes.
    const message = this.underway.get(number);
    if (message?.unread && this.nodes.get(message.dest).states.at(-1).status === "paused") message.arrivesOnResume = true;
    else this.arrive(number);
  },
  overflowed(number) { Object.assign(this.underway.get(number) ?? {}, { overflowed: true }); },
  unread(number) {
    const message = this.underway.get(number);
    if (message) Object.assign(message, { unread: true, waitsFrom: Math.min(message.waitsFrom, this.here.time) });
  },
  redelivered(number) {
    const message = this.underway.get(number);
    if (!message) return;
    message.redelivered = true;
    this.leaveOutage(message);
  },
  dropped(number, why) { this.arrive(number, why); },
  invoked(number, node, words) {
    const kind = words.match(/^\w*/)[0] || "your request";
    this.operations.push({ ...this.here, number, node, words, kind, outcome: "info", end: Infinity, endAt: Infinity });
    const operation = this.operations.at(-1);
    this.numbered.set(number, operation);
    this.step(() => joinSentences(describeInvocation(operation), operation.delivery && describeWait(operation.delivery)), undefined, () => JSON.stringify(operation.request));
  },
  request(number, body, packet, due) {
    const { msg_id, ...request } = parsed(body), operation = this.numbered.get(number);
    Object.assign(operation, { request, requestId: String(msg_id), written: writtenBy(request), delivery: this.sendRequest(operation, packet, due) });
    if (!this.examples.has(request.type)) this.examples.set(request.type, JSON.stringify(request));
  },
  followUp(number, body, packet, due) { this.sendRequest({ node: this.numbered.get(number).node, request: parsed(body) }, packet, due); },
  answer(number, body) {
    const operation = this.numbered.get(number);
    // A client may also receive a late reply to an earlier operation.
    if (inReplyTo(body) === operation.requestId) operation.answer = body;
  },
  completed(number, outcome, result, reply) {
    const operation = this.numbered.get(number), node = this.nodes.get(operation.node);
    result = result.replace(/^ok, \w+\[(.*)]$/, "ok, $1").replace(/, $/, "");
    reply = inReplyTo(reply) === operation.requestId ? reply : operation.answer;
    Object.assign(operation, { outcome, result, reply, end: this.here.time, endAt: this.here.at });
    if (outcome !== "info") {
      node.waiting.delete(operation);
      node.answered.push({ ...this.here, operation });
    }
    if (outcome === "ok" && operation.answer && operation.words === "read") node.reads.push({ ...this.here, operation });
    this.step(() => describeCompletion(operation), undefined, () => reply);
  },
  holds(id, news) {
    const { states, waiting } = this.nodes.get(id);
    this.change(id, { holds: merged(states.at(-1).holds, news) });
    if (news.added?.[1] > 0) {
      waiting.forEach(operation => operation.item = news.added);
      waiting.clear();
    }
  },
  fields(id, news) {
    this.change(id, { fields: merged(this.nodes.get(id).states.at(-1).fields, news), changedFields: Object.keys(news) });
    this.step(() => describeFieldChanges(id, news));
  },
  started(id) { this.become(id, "running", " restarts."); },
  paused(id) { this.become(id, "paused", " is paused."); },
  resumed(id) {
    this.become(id, "running", " resumes.");
    for (const [number, message] of this.underwayTo(id)) {
      if (message.arrivesOnResume) this.arrive(number);
      else this.leaveOutage(message);
    }
  },
  killed(id) {
    this.nodes.get(id).waiting.clear();
    this.become(id, "killed", " is killed, and loses its memory.", { holds: {}, fields: {} });
    // The stdin of a paused process is lost with the process.
    for (const [number, message] of this.underwayTo(id)) if (message.unread) this.arrive(number, "dead");
  },
  cut(name, unheard) { this.cuts.push({ ...this.here, unheard: { ...this.cuts.at(-1).unheard, [name]: unheard } }); },
  fault(name, what) {
    this.faults.push({ ...this.here, name, what, end: Infinity });
    // A fault that stops nodes is reported after them, as in "killed [n0, n1]".
    const [status, ...ids] = what.split(/[\s,[\]]+/);
    for (const stop of this.stops) stop.isPartOfFault ||= stop.end === Infinity && stop.status === status && ids.includes(stop.name);
    // The event "hand" already describes a partition that the user has injected.
    if (!name.startsWith("cut ")) this.note(describeFaultStart(name, what));
  },
  ended(name) {
    this.cuts.push({ ...this.here, unheard: merged(this.cuts.at(-1).unheard, { [name]: null }) });
    this.close(this.faults, name);
    this.note(describeFaultEnd(name));
  },
  hand(what) { this.note(describeIntervention(what)); },
  phase(name) {
    this.phases.push({ ...this.here, name });
    this.note(PHASES[name]);
  },
  logged(id, line) {
    this.step(() => `${id} logs: ${line.replace(id + ": ", "")}`);
    this.logs.push(this.steps.at(-1));
  },
  found(kind, words) { this.finds.push({ time: this.here.time, bad: true, tell: () => `The checker finds the anomaly “${kind}”: ${words.split("\n")[0]}` }); },
  again(command) { this.setting.again = command; },
  explained(failure) { this.failures.push(failure); },
  explaining() { this.awaitsDiagram = this.isWhole = true; },
  end(valid, unchecked, result) { this.result = { ...result, unchecked }; },
};
