// Suspends a guest in the middle of a WASI call, while the simulator and the other nodes run.
//
// Node.js 24 and later can give each guest its own stack, through JavaScript Promise Integration
// (JSPI). Earlier versions need a thread for each node, which is slower. The runs are the same.

import { once } from "node:events";
import {
  MessageChannel,
  Worker,
  parentPort,
  receiveMessageOnPort,
  workerData,
} from "node:worker_threads";
import { runNode } from "./guest.mjs";
import { jspi } from "./jspi.mjs";

/** @import { Program } from "./guest.mjs" */
/** @import { StepRequest, StepResult } from "./wire.mjs" */

/**
 * @typedef {object} RunningNode
 * @property {number} threadId the thread that runs the guest; the main thread has the ID 0
 * @property {(request: StepRequest) => Promise<StepResult>} step runs the guest until it waits
 */

export const canSwitchStacks = jspi.Suspending !== undefined;

/**
 * Starts a node whose guest runs on the main thread.
 *
 * @param {Program} program
 * @returns {RunningNode}
 */
export function startOnOwnStack(program) {
  /** @type {(request: StepRequest) => void} */
  let deliverRequest;
  /** @type {(result: StepResult) => void} */
  let deliverResult;
  /** @returns {Promise<StepRequest>} */
  const nextRequest = () => new Promise((resolve) => (deliverRequest = resolve));

  void runNode(program, nextRequest(), {
    suspendable: (call) => new jspi.Suspending(call),
    entryPoint: (exported) => jspi.promising(exported),
    endStep(result) {
      deliverResult(result);
      return nextRequest();
    },
  });
  return {
    threadId: 0,
    step(request) {
      deliverRequest(request);
      return new Promise((resolve) => (deliverResult = resolve));
    },
  };
}

/**
 * Starts a node whose guest runs on a new thread, which blocks between the steps.
 *
 * @param {Program} program
 * @returns {RunningNode}
 */
export function startOnOwnThread(program) {
  const { port1: sender, port2: requests } = new MessageChannel();
  const hasRequest = new Int32Array(new SharedArrayBuffer(4));
  const worker = new Worker(new URL(import.meta.url), {
    workerData: { program, requests, hasRequest },
    transferList: [requests],
    stdout: true,
    stderr: true,
  });
  return {
    threadId: worker.threadId,
    async step(request) {
      // A view of a pooled buffer would be sent with the whole pool, so the input is copied.
      sender.postMessage({ ...request, stdin: new Uint8Array(request.stdin) });
      Atomics.store(hasRequest, 0, 1);
      Atomics.notify(hasRequest, 0);
      const [result] = await once(worker, "message");
      return result;
    },
  };
}

// The thread that startOnOwnThread creates loads this file too, and continues here.
if (parentPort !== null) {
  const results = parentPort;
  const { program, requests, hasRequest } = workerData;
  /** @returns {StepRequest} */
  const nextRequest = () => {
    while (Atomics.exchange(hasRequest, 0, 0) === 0) {
      Atomics.wait(hasRequest, 0, 0);
    }
    return receiveMessageOnPort(requests)?.message;
  };

  void runNode(program, nextRequest(), {
    suspendable: (call) => call,
    entryPoint: (exported) => () => exported(),
    endStep(result) {
      results.postMessage(result);
      return nextRequest();
    },
  });
}
