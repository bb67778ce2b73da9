// The main program of the engine: a Node.js process that runs one WebAssembly module as any number
// of nodes. Engine.java starts it, sends it the module, and then asks for one step at a time. The
// engine cannot outlive the simulator: between steps it exits when its stdin closes, and during a
// step watchdog.mjs ends it.

import { once } from "node:events";
import { rmSync } from "node:fs";
import { setFlagsFromString } from "node:v8";
import { Worker } from "node:worker_threads";
import { canSwitchStacks, startOnOwnStack, startOnOwnThread } from "./suspension.mjs";
import { acknowledgeModule, parseRequest, readFrame, writeResult } from "./wire.mjs";

/** @import { RunningNode } from "./suspension.mjs" */

// Ctrl-C reaches every process of the terminal, but the simulator decides when the engine ends.
process.on("SIGINT", () => {});
process.on("SIGTERM", () => {});

// V8 optimizes a function once one instance has run this many bytes of its code. The default is too
// high, because each run has new instances, and Go spreads its time over many functions.
setFlagsFromString("--wasm-tiering-budget=300000");

/** The watchdog reads the number of the running step, or 0, and the ID of that step's thread. */
const progress = new Int32Array(new SharedArrayBuffer(8));

try {
  await startWatchdog();
  const code = readFrame();
  if (code !== undefined) {
    const module = new WebAssembly.Module(code);
    acknowledgeModule();
    await serve({ module, args: process.argv.slice(2) });
  }
} finally {
  rmSync(new URL(".", import.meta.url), { recursive: true, force: true });
}
process.exit(0);

async function startWatchdog() {
  // A worker that shared our stdout would make Node.js switch that pipe to non-blocking mode.
  const options = { workerData: progress, stdout: true, stderr: true };
  await once(new Worker(new URL("watchdog.mjs", import.meta.url), options), "message");
}

/**
 * Answers the simulator's requests until it closes our stdin.
 *
 * @param {import("./guest.mjs").Program} program
 */
async function serve(program) {
  /** @type {RunningNode[]} */
  const nodes = [];
  const startNode = canSwitchStacks ? startOnOwnStack : startOnOwnThread;
  let stepNumber = 0;
  for (let frame = readFrame(); frame !== undefined; frame = readFrame()) {
    const request = parseRequest(frame);
    const node = (nodes[request.node] ??= startNode(program));
    stepNumber = (stepNumber % 1_000_000_000) + 1;
    Atomics.store(progress, 1, node.threadId);
    Atomics.store(progress, 0, stepNumber);
    const result = await node.step(request);
    Atomics.store(progress, 0, 0);
    writeResult(result);
  }
}
