// A thread that ends the engine if a step does not end. It first finds the guest's busy function
// with V8's profiler, which can interrupt even an empty loop, and writes its name to stderr.
// It also ends the engine if the simulator dies, because a running step cannot notice that.

import { rmSync, writeSync } from "node:fs";
import { Session } from "node:inspector";
import { setTimeout as sleep } from "node:timers/promises";
import { parentPort, workerData } from "node:worker_threads";
import { describeWithLocation, ownFunctionName } from "./stack-trace.mjs";

/** @import { Profiler } from "node:inspector" */

/** @typedef {(method: string) => Promise<unknown>} Inspector sends a command to one thread */

/** Engine.java looks for this prefix on stderr. */
const REPORT_PREFIX = "spinning: ";

const STDERR = 2;
const CHECK_INTERVAL_MILLIS = 250;
const PROFILE_MILLIS = 300;
const PROFILER_TIMEOUT_MILLIS = 10_000;

/** A step may use this much processor time. Time on a busy or sleeping machine does not count. */
const MAX_STEP_MILLIS = 5000;

/** @type {Int32Array} */
const progress = workerData;

/** The operating system gives an orphaned process a new parent. */
const parentId = process.ppid;

parentPort?.postMessage("started");
try {
  if (await waitForEndlessStep()) {
    const name = await Promise.race([
      findBusyFunction(Atomics.load(progress, 1)).catch(() => ""),
      sleep(PROFILER_TIMEOUT_MILLIS, ""),
    ]);
    writeSync(STDERR, `\n${REPORT_PREFIX}${name}\n`);
  }
} finally {
  // The report fails if the simulator has gone meanwhile, and the engine must end all the same.
  endEngine();
}

/** Only a signal can end a process whose main thread is busy. */
function endEngine() {
  try {
    rmSync(new URL(".", import.meta.url), { recursive: true, force: true });
  } finally {
    process.kill(process.pid, "SIGKILL");
  }
}

/** Returns true once a step has taken too long, or false once the engine has lost its parent. */
async function waitForEndlessStep() {
  let busyMillis = 0;
  while (busyMillis < MAX_STEP_MILLIS) {
    if (process.ppid !== parentId) {
      return false;
    }
    const step = Atomics.load(progress, 0);
    const usageBefore = process.cpuUsage();
    await sleep(CHECK_INTERVAL_MILLIS);
    const { user, system } = process.cpuUsage(usageBefore);
    const isSameStep = step !== 0 && step === Atomics.load(progress, 0);
    // V8 compiles on other threads, so the process can use more time than the step has had.
    const usedMillis = Math.min(CHECK_INTERVAL_MILLIS, (user + system) / 1000);
    busyMillis = isSameStep ? busyMillis + usedMillis : 0;
  }
  return true;
}

/**
 * Returns the function of the user's code in which a thread spends most time, or else "".
 *
 * @param {number} threadId
 */
async function findBusyFunction(threadId) {
  const session = new Session();
  session.connectToMainThread();
  const send = threadId === 0 ? inspectMainThread(session) : await inspectWorker(session, threadId);
  await send("Profiler.enable");
  await send("Profiler.start");
  await sleep(PROFILE_MILLIS);
  const { profile } = /** @type {Profiler.StopReturnType} */ (await send("Profiler.stop"));
  const ranking = [...countSamplesByOwnFunction(profile)].sort((a, b) => b[1] - a[1]);
  return describeWithLocation(ranking.find(([own]) => own !== "")?.[0] ?? "");
}

/**
 * Attributes each sample to the innermost function of the user's code on its stack, or else to "".
 *
 * @param {Profiler.Profile} profile
 */
function countSamplesByOwnFunction(profile) {
  const framesById = new Map(profile.nodes.map((frame) => [frame.id, frame]));
  /** @type {Map<string, number>} */
  const counts = new Map();
  const pending = [{ frame: profile.nodes[0], caller: "" }];
  for (const { frame, caller } of pending) {
    const { functionName, url } = frame.callFrame;
    const own = url.startsWith("wasm:") && ownFunctionName(functionName) ? functionName : caller;
    counts.set(own, (counts.get(own) ?? 0) + (frame.hitCount ?? 0));
    const callees = (frame.children ?? []).flatMap((id) => framesById.get(id) ?? []);
    pending.push(...callees.map((callee) => ({ frame: callee, caller: own })));
  }
  return counts;
}

/**
 * @param {Session} session
 * @returns {Inspector}
 */
function inspectMainThread(session) {
  return (method) => new Promise((resolve) => session.post(method, (_, result) => resolve(result)));
}

/**
 * Reaches a worker through the main thread, which forwards the commands and their results.
 *
 * @param {Session} session
 * @param {number} threadId
 * @returns {Promise<Inspector>}
 */
async function inspectWorker(session, threadId) {
  /** @type {string} */
  const sessionId = await new Promise((resolve) => {
    session.on("NodeWorker.attachedToWorker", ({ params }) => {
      // The inspector has its own worker IDs. The thread's ID is in the title, as in "[worker 2]".
      if (params.workerInfo.title.match(/\d+/)?.[0] === String(threadId)) {
        resolve(params.sessionId);
      }
    });
    session.post("NodeWorker.enable", { waitForDebuggerOnStart: false });
  });
  return (method) =>
    new Promise((resolve) => {
      session.once("NodeWorker.receivedMessageFromWorker", ({ params }) => {
        resolve(JSON.parse(params.message).result);
      });
      const message = JSON.stringify({ id: 1, method });
      session.post("NodeWorker.sendMessageToWorker", { sessionId, message });
    });
}
