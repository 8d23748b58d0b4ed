// Runs other programs for the npm scripts. The launcher imports this module before anything is
// installed. It prints only to stderr, because a script's stdout may be JSON.

// @ts-check

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { constants } from 'node:os';
import { isatty } from 'node:tty';
import { fileURLToPath } from 'node:url';

export const ROOT = fileURLToPath(new URL('..', import.meta.url));
const SIGNALS = ['SIGHUP', 'SIGINT', 'SIGTERM'];

/** Prints the message and exits. @param {string} message @returns {never} */
export function fail(message) {
  console.error(message);
  process.exit(1);
}

/** @param {NodeJS.Signals} signal @returns {never} */
export function exitBySignal(signal) {
  if (signal === 'SIGINT') process.kill(process.pid, signal); // so that a shell leaves its loop
  process.exit(128 + constants.signals[signal]);
}

/**
 * Waits for a child to exit, and forwards signals to it, so that it does not outlive this process.
 * @param {import('node:child_process').ChildProcess} child
 * @returns {Promise<{ status: number | null, signal: NodeJS.Signals | null, received: NodeJS.Signals | null }>}
 *   `signal` ended the child, and `received` was sent to this process.
 */
export async function supervise(child) {
  let received = null;
  /** @param {NodeJS.Signals} signal */
  const forward = (signal) => {
    received = signal;
    // A terminal sends Ctrl-C to the child too, and a second signal could interrupt its cleanup.
    if (signal !== 'SIGINT' || !isatty(0)) child.kill(signal);
  };
  for (const signal of SIGNALS) process.on(signal, forward);
  const [status, signal] = await once(child, 'exit');
  for (const signal of SIGNALS) process.off(signal, forward);
  return { status, signal, received };
}

/** Runs Node. If it fails, this process ends in the same way. @param {string[]} args */
export async function runNode(args) {
  const child = spawn(process.execPath, args, { cwd: ROOT, stdio: 'inherit' });
  const { status, signal } = await supervise(child);
  if (signal) exitBySignal(signal);
  if (status !== 0) process.exit(status);
}
