// Draws the data that the cluster holds: key-value services, Kafka's logs, transactional registers
// and Raft's logs. Each event of a run is passed to the pictures once. The pictures keep timelines,
// so they can draw any moment without replaying events. VisualizerTrace.java produces the events.

import { KafkaPicture } from "./kafka-picture.js";
import { updateChildren } from "./picture-elements.js";
import { RaftPicture } from "./raft-picture.js";
import { RegisterPicture } from "./register-picture.js";
import { StorePicture } from "./store-picture.js";
import { getOrCreate } from "./timeline.js";
import { parseJson } from "./value-text.js";

/**
 * @typedef {object} Run
 * @property {any[][]} events each event is its name, its time and further arguments
 * @property {string[]} ids the IDs of the nodes
 * @property {{workload: string}} setting
 * @property {Map<string, {node: string}>} numbered the clients' operations, by ID
 * @property {(node: string, eventCount: number) => {status: string, holds: any}} state
 */

/** The pictures of one run. A picture exists only if the run has data for it. */
class RunPictures {
  /** @type {Map<string, StorePicture>} */
  stores = new Map();

  /** @type {RaftPicture | undefined} */
  raft;

  /**
   * The body of each operation's latest request, by operation ID, until its reply arrives.
   *
   * @type {Map<string, any>}
   */
  #pendingRequests = new Map();

  #recordedEventCount = 0;
  #run;

  /** @param {Run} run */
  constructor(run) {
    this.#run = run;
    const { workload } = run.setting;
    this.kafka = workload === "kafka" ? new KafkaPicture() : undefined;
    this.registers = workload === "txn-rw-register" ? new RegisterPicture(run) : undefined;
  }

  all() {
    const pictures = [this.kafka, this.registers, this.raft, ...this.stores.values()];
    return pictures.flatMap((picture) => picture ?? []);
  }

  /** Records the events that have arrived since the previous call. */
  recordNewEvents() {
    const { events } = this.#run;
    for (; this.#recordedEventCount < events.length; this.#recordedEventCount++) {
      this.#record(this.#recordedEventCount, events[this.#recordedEventCount]);
    }
  }

  /**
   * @param {number} index
   * @param {any[]} event
   */
  #record(index, [name, time, subject, ...details]) {
    switch (name) {
      case "accessed": {
        const [sender, type, key, succeeded, isStale, value] = details;
        const store = getOrCreate(this.stores, subject, () => new StorePicture(subject));
        store.record(index, { time, sender, type, key, succeeded, isStale, value });
        break;
      }
      case "request":
      case "followUp":
        this.#recordRequest(index, subject, details[0]);
        break;
      case "answer":
      case "replied":
        this.#recordReply(index, subject, details[0]);
        break;
      case "inspectable":
        this.registers?.history.recordInspectable();
        break;
      case "registers":
        this.registers?.history.recordChanges(index, subject, details[0]);
        break;
      case "killed":
        this.registers?.history.recordKill(index, subject);
        break;
      case "holds":
        if (details[0].termStarts) {
          this.raft ??= new RaftPicture(this.#run);
        }
        this.raft?.recordChanges(index, subject, details[0]);
        break;
    }
  }

  /**
   * @param {number} index
   * @param {string} operationId
   * @param {string} body
   */
  #recordRequest(index, operationId, body) {
    if (this.kafka || this.registers) {
      const request = parseJson(body) ?? {};
      this.#pendingRequests.set(operationId, request);
      this.registers?.history.recordRequest(index, request);
    }
  }

  /**
   * @param {number} index
   * @param {string} operationId
   * @param {string} body
   */
  #recordReply(index, operationId, body) {
    const request = this.#pendingRequests.get(operationId);
    const reply = request && parseJson(body);
    // A late or duplicated reply may belong to an earlier request of the same client.
    if (reply && reply.in_reply_to === request.msg_id) {
      this.#pendingRequests.delete(operationId);
      const node = this.#run.numbered.get(operationId)?.node ?? "";
      this.kafka?.recordReply(index, request, reply);
      this.registers?.history.recordReply(index, node, reply);
    }
  }
}

/** @type {WeakMap<Run, RunPictures>} */
const picturesByRun = new WeakMap();

/**
 * The arguments of the latest drawing, which need not be repeated while they stay the same.
 *
 * @type {unknown[]}
 */
let drawnArguments = [];

/** @param {Run} run */
function picturesOf(run) {
  const pictures = picturesByRun.get(run) ?? new RunPictures(run);
  picturesByRun.set(run, pictures);
  pictures.recordNewEvents();
  return pictures;
}

/**
 * Draws the data that the cluster holds at one moment of a run, or hides the container if the run
 * has no such data.
 *
 * @param {HTMLElement} container
 * @param {Run} run
 * @param {number} eventCount the number of the run's events that have happened at that moment
 */
export function drawPictures(container, run, eventCount) {
  const pictures = picturesOf(run).all();
  if (container.hidden !== (pictures.length === 0)) {
    container.hidden = pictures.length === 0;
  }
  const width = container.hidden ? 0 : container.clientWidth;
  const current = [run, eventCount, width, pictures.length];
  if (current.some((value, position) => value !== drawnArguments[position])) {
    drawnArguments = current;
    const isCompact = pictures.length > 1;
    const figures = pictures.map((picture) => picture.draw(eventCount, width, isCompact));
    updateChildren(container, figures);
  }
}

/**
 * Returns the content of a node's card, or undefined if the pictures have nothing to add to the
 * state that the node shows.
 *
 * @param {Run} run
 * @param {string} node
 * @param {number} eventCount
 */
export function describeNode(run, node, eventCount) {
  return picturesOf(run).registers?.describe(node, eventCount);
}

/**
 * Returns the content of a service's card: lines of text, each in versions from long to short, and
 * a warning if the service's latest request was stale or refused.
 *
 * @param {Run} run
 * @param {string} service
 * @param {number} eventCount
 */
export function describeService(run, service, eventCount) {
  const store = picturesOf(run).stores.get(service);
  const purpose = service === "lin-tso" ? "timestamps" : "no keys yet";
  return store?.describe(eventCount) ?? { entries: [[purpose]], warning: "" };
}
