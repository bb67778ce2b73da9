// The sentences that describe a message between servers, or an operation of a client.

import { CONTENTS, DEFINITE_ERRORS, REPLIES, REQUESTS } from "./protocols.js";
import { parseJson } from "./value-text.js";
import { counted, describeKey, describeValue, listOrCount, toSentence } from "./wording.js";

/** @typedef {import("./protocols.js").Body} Body */

/**
 * @typedef {object} Message
 * @property {string} src
 * @property {string} dest
 * @property {string} type
 * @property {string} body the JSON text, which may be malformed
 * @property {string} [reason] the sender's reason for sending the message
 * @property {Message} [request] the message to which this message replies
 */

/**
 * @typedef {object} Operation
 * @property {string} node
 * @property {string} words the simulator's own description, such as "send key=3, msg=7"
 * @property {Body} [request] missing if the client has sent no message
 * @property {string} outcome "ok", "fail" or "info"
 * @property {string} [result] the outcome, a comma, and the simulator's summary of the result
 * @property {string} [reply] the JSON text of the node's reply; missing if it is very long
 */

/** The fields of a body that say nothing about its content. */
const HEADER_FIELDS = ["type", "msg_id", "in_reply_to"];

/**
 * @param {Message} message
 * @returns {string} such as "n1 asks seq-kv to change sum from 12 to 17."
 */
export function describeSending(message) {
  const { src, dest, reason } = message;
  const { task, refusal, statement, content } = interpret(message);
  if (refusal) {
    return toSentence(`${src} refuses ${dest}'s request, because ${refusal}`);
  }
  const because = reason ? `, because ${reason}` : "";
  if (task) {
    return toSentence(`${src} asks ${dest} to ${task}${because}`);
  }
  if (statement) {
    return toSentence(`${src} replies to ${dest} that ${statement}`);
  }
  return toSentence(`${src} sends ${dest} ${content}${because}`);
}

/**
 * @param {Message} message
 * @returns {string} such as "n1 receives seq-kv's reply that sum is 12."
 */
export function describeArrival(message) {
  const { src, dest } = message;
  const { task, refusal, statement, content } = interpret(message);
  if (refusal) {
    return toSentence(`${dest} learns that ${src} has refused, because ${refusal}`);
  }
  if (task) {
    return toSentence(`${dest} receives ${src}'s request to ${task}`);
  }
  if (statement) {
    return toSentence(`${dest} receives ${src}'s reply that ${statement}`);
  }
  return toSentence(`${dest} receives ${content} from ${src}`);
}

/**
 * @param {Operation} operation
 * @returns {string} what the operation is to do, such as "append 7 to key 3"
 */
export function describeTask({ request, words }) {
  if (request) {
    return lookUp(REQUESTS, request) ?? `handle ${describeAnyBody(request)}`;
  }
  // Two operations of the log's clients send no message.
  return words.startsWith("assign") ? "choose other keys to poll" : words;
}

/**
 * @param {Operation} operation
 * @returns {string} such as "A client asks n0 to append 7 to key 3."
 */
export function describeInvocation(operation) {
  const { node, request } = operation;
  const subject = request ? `A client asks ${node} to` : `A client of ${node} decides to`;
  return toSentence(`${subject} ${describeTask(operation)}`);
}

/**
 * @param {Operation} operation an operation that has ended
 * @returns {string} such as "n0 replies that 7 has offset 4 in key 3."
 */
export function describeCompletion(operation) {
  const { node, request, outcome, words, result = "" } = operation;
  if (!request) {
    const end = words === "crash" ? "is replaced by a new client" : "is done";
    return toSentence(`The client of ${node} ${end}`);
  }
  const reply = parseBody(operation.reply);
  const summary = result.replace(/^\w+(, )?/, "");
  const refusal = reply.type === "error" && DEFINITE_ERRORS.get(reply.code);
  if (refusal) {
    return toSentence(`${node} refuses, because ${refusal}`);
  }
  if (outcome === "fail") {
    return toSentence(`The operation fails (${summary})`);
  }
  if (outcome === "info") {
    return toSentence(`The outcome is unknown (${summary})`);
  }
  if (!operation.reply) {
    const isCount = /^\d+ values$/.test(summary);
    return toSentence(`${node} ${isCount ? "replies that it holds " + summary : "replies"}`);
  }
  const statement = lookUp(REPLIES, reply, request);
  return toSentence(
    `${node} replies ${statement ? "that " + statement : "with " + describeAnyBody(reply)}`,
  );
}

/**
 * Returns the meaning of a message, as exactly one of four kinds of phrase.
 *
 * @param {Message} message
 * @returns {{task?: string, statement?: string, refusal?: string, content?: string}}
 */
function interpret(message) {
  const body = { ...parseBody(message.body), type: message.type };
  const request = parseBody(message.request?.body);
  if (body.type === "error") {
    return interpretError(body, request);
  }
  const task = lookUp(REQUESTS, body);
  if (task) {
    return { task };
  }
  const statement = lookUp(REPLIES, body, request);
  return statement ? { statement } : { content: lookUp(CONTENTS, body) ?? describeAnyBody(body) };
}

/**
 * @param {Body} error
 * @param {Body} request
 */
function interpretError(error, request) {
  const isAboutKey = request.key !== undefined;
  if (error.code === 20 && request.type === "read" && isAboutKey) {
    return { statement: `${describeKey(request.key)} does not exist yet` };
  }
  if (error.code === 22 && request.type === "cas") {
    return { refusal: request.from === null ? "the key already exists" : "the value has changed" };
  }
  // After any other error, such as a timeout, the request may still have taken effect.
  const refusal = DEFINITE_ERRORS.get(error.code);
  return refusal ? { refusal } : { content: describeAnyBody(error) };
}

/**
 * Returns the phrase for a body, or undefined if the table lacks its type or expects other fields.
 *
 * @param {Record<string, (body: Body, request: Body) => string>} phrases
 * @param {Body} body
 * @param {Body} [request]
 */
function lookUp(phrases, body, request = {}) {
  try {
    return Object.hasOwn(phrases, body.type) ? phrases[body.type](body, request) : undefined;
  } catch {
    return undefined;
  }
}

/**
 * @param {Body} body
 * @returns {string} such as "the message “push” with round set to 3 and 12 items in values"
 */
function describeAnyBody(body) {
  const fields = Object.entries(body)
    .filter(([name]) => !HEADER_FIELDS.includes(name))
    .map(([name, value]) =>
      Array.isArray(value)
        ? `${counted(value.length, "item")} in ${name}`
        : `${name} set to ${describeValue(value)}`,
    );
  const kind = "in_reply_to" in body ? "reply" : "message";
  const details = fields.length > 0 ? ` with ${listOrCount(fields, "field")}` : "";
  return `the ${kind} ${describeValue(body.type ?? "")}${details}`;
}

/**
 * @param {string | undefined} text
 * @returns {Body} the body, or an empty object if the text is not a JSON object
 */
function parseBody(text) {
  return { ...parseJson(text ?? "") };
}

/**
 * Describes how an event has changed the fields of a node's beans.
 *
 * @param {string} node
 * @param {Record<string, string | null>} changes the new texts, or null for an entry that is gone
 */
export function describeFieldChanges(node, changes) {
  const maxShown = 4;
  const clauses = Object.entries(changes).map(([name, text]) =>
    text === null ? `${name} is gone` : `${name} = ${text}`,
  );
  const rest = clauses.length > maxShown ? `; and ${clauses.length - maxShown} more` : "";
  return `In ${node}, now ${clauses.slice(0, maxShown).join("; ")}${rest}.`;
}
