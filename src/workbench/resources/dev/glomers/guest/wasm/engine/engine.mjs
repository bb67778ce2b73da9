// The main program of the engine: a Node.js process that runs one WebAssembly module as any number
// of nodes. Engine.java copies the scripts and the module to a temporary directory, starts this
// file, and then asks for one step at a time.
//
//   wire.mjs         reads each request from stdin, and writes its result to stdout
//   suspension.mjs   gives each node its own stack, on which it can wait between two steps
//   guest.mjs        runs one instance of the module, and keeps its time and its streams
//   threads.mjs      schedules the threads of that instance, if its module has any
//   wasi.mjs         answers the system calls of that instance
//   refusals.mjs     records the requests that only a simulated node is refused
//   doubts.mjs       records why a node might fail only because it is simulated
//   language.mjs     loads the code that depends on the module's language
//   watchdog.mjs     ends the engine if a step does not end
//
// The engine cannot outlive the simulator: between steps it exits when its stdin closes, and during
// a step the watchdog ends it. Either way, it deletes its directory.

import { once } from "node:events";
import { readFileSync, rmSync } from "node:fs";
import { setFlagsFromString } from "node:v8";
import { Worker } from "node:worker_threads";
import { ClusterClaims } from "./doubts.mjs";
import { canSwitchStacks, startOnOwnStack, startOnOwnThread } from "./suspension.mjs";
import { readRequest, writeResult } from "./wire.mjs";

/** @import { RunningNode } from "./suspension.mjs" */

// Ctrl-C reaches every process of the terminal, but the simulator decides when the engine ends.
process.on("SIGINT", () => {});
process.on("SIGTERM", () => {});

/** The watchdog reads the number of the running step, or 0, and the ID of that step's thread. */
const progress = new Int32Array(new SharedArrayBuffer(8));

try {
  await startWatchdog();
  // This is V8's default today. Older versions would optimize more than a short test repays.
  setFlagsFromString("--wasm-tiering-budget=13000000");
  // The module may still be building. It is in its place once the first request arrives.
  const firstRequest = readRequest();
  if (firstRequest !== undefined) {
    const module = new WebAssembly.Module(readFileSync(new URL("module.wasm", import.meta.url)));
    await serve({ module, args: process.argv.slice(2) }, firstRequest);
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
 * @param {import("./wire.mjs").StepRequest | undefined} firstRequest
 */
async function serve(program, firstRequest) {
  /** @type {RunningNode[]} */
  const nodes = [];
  const startNode = canSwitchStacks ? startOnOwnStack : startOnOwnThread;
  let stepNumber = 0;
  let claims = new ClusterClaims(-1);
  for (let request = firstRequest; request !== undefined; request = readRequest()) {
    const node = (nodes[request.node] ??= startNode(program));
    stepNumber = (stepNumber % 1_000_000_000) + 1;
    Atomics.store(progress, 1, node.threadId);
    Atomics.store(progress, 0, stepNumber);
    const result = await node.step(request);
    Atomics.store(progress, 0, 0);
    if (claims.run !== request.run) {
      claims = new ClusterClaims(request.run);
    }
    const doubtAboutClaims = claims.update(request.node, result.claims);
    result.sharingDoubt ||= doubtAboutClaims;
    writeResult(result);
  }
}
