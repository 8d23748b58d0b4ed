// Cancellation for commands that must clean up, or report what they wrote, before they exit.
//
// Inside `interruptible`, the first SIGINT, SIGTERM or SIGHUP makes the command throw at its next
// check. After a grace period, another signal terminates the process immediately. Only one command
// runs at a time.

import { setImmediate } from 'node:timers/promises';

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
/** npx forwards signals to its child, so a single Ctrl+C can arrive twice. */
const GRACE_MS = 1000;

let running: AbortController | undefined;
let received: NodeJS.Signals | undefined;

export class Interrupted extends Error {}

/** Runs a command that calls `checkInterrupt` or `unlessInterrupted` regularly. */
export async function interruptible<T>(command: () => Promise<T>): Promise<T> {
  running = new AbortController();
  for (const signal of SIGNALS) process.on(signal, onSignal);
  try {
    return await command();
  } finally {
    running = undefined;
    if (received === undefined) removeHandlers();
  }
}

function onSignal(signal: NodeJS.Signals): void {
  received ??= signal;
  setTimeout(removeHandlers, GRACE_MS).unref();
  interrupt();
}

function removeHandlers(): void {
  for (const signal of SIGNALS) process.off(signal, onSignal);
}

/** Cancels the running command. Returns false if there is nothing left to cancel. */
export function interrupt(): boolean {
  if (running === undefined || running.signal.aborted) return false;
  running.abort(new Interrupted('interrupted'));
  return true;
}

/** Returns the signal that aborts when the running command is canceled. */
export function interruptSignal(): AbortSignal | undefined {
  return running?.signal;
}

/** Reports whether a signal has asked the process to exit. */
export function isTerminating(): boolean {
  return received !== undefined;
}

/** Raises an intercepted signal again. A shell aborts a script only if the command died of it. */
export function reraiseSignal(): void {
  removeHandlers();
  if (received !== undefined) process.kill(process.pid, received);
}

/** Yields to the event loop so that a pending signal is delivered. @throws Interrupted */
export async function checkInterrupt(): Promise<void> {
  await setImmediate();
  running?.signal.throwIfAborted();
}

/** Waits for an operation that may block forever, such as reading a pipe. @throws Interrupted */
export function unlessInterrupted<T>(operation: Promise<T>): Promise<T> {
  const signal = running?.signal;
  if (signal === undefined) return operation;
  return new Promise((resolve, reject) => {
    const onAbort = (): void => reject(signal.reason);
    if (signal.aborted) onAbort();
    signal.addEventListener('abort', onAbort);
    operation.then(resolve, reject).finally(() => signal.removeEventListener('abort', onAbort));
  });
}
