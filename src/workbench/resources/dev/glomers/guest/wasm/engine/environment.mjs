// The variables and files that a new guest finds around it.

import { language } from "./language.mjs";

/** A guest's working directory. A real node also starts in the directory for temporary files. */
export const GUEST_DIRECTORY = "/tmp";

/** Stands for the user's home directory, whose real name would make a run unrepeatable. */
export const HOME_DIRECTORY = "/glomers-home";

/** An empty directory for the files of a node, which stands for no directory of the host. */
export const DATA_DIRECTORY = "/glomers-data";

/**
 * Engine.java has replaced the user's list with the names that UserEnvironment.java has chosen.
 *
 * @type {[string, string][]}
 */
const passedVariables = (process.env.GLOMERS_PASS_ENV ?? "")
  .split(",")
  .flatMap((name) => (Object.hasOwn(process.env, name) ? [[name, String(process.env[name])]] : []));

/**
 * A guest sees only those of the user's variables that the user passes on purpose, because the
 * others would make its runs unrepeatable. It gets fixed values for the variables that nearly every
 * process has, and for the directory that Glomers gives to every real process.
 */
export const GUEST_ENVIRONMENT = new Map([
  ["HOME", HOME_DIRECTORY],
  ["PWD", GUEST_DIRECTORY],
  ["TMPDIR", GUEST_DIRECTORY],
  ["PATH", "/usr/bin:/bin"],
  ["USER", "node"],
  ["LANG", "C.UTF-8"],
  ["TERM", "dumb"],
  ["GLOMERS_DATA_DIR", DATA_DIRECTORY],
  ...Object.entries(language.environment),
  ...passedVariables,
]);

/** The files that a resolver reads when a node listens on "localhost", as a profiler does. */
export const GUEST_FILES = new Map([
  ["/etc/hosts", "127.0.0.1 localhost\n"],
  ["/etc/nsswitch.conf", "hosts: files\n"],
  ["/etc/resolv.conf", ""],
]);
