// Prints results on standard output and everything else on standard error.
//
// Keys and values are untrusted. Their control characters could move the cursor, change colors or
// rename the window, so they are escaped on a terminal.
//
// If the reader closes the pipe, later output is discarded and the command still does all of its
// work. Only a loop that does nothing but print ends early, by checking `isOutputClosed`.

import { once } from 'node:events';
import {
  counted,
  forTerminal,
  printable,
  quoted,
  textOf,
} from '../engine/sql/transfer/printable.ts';

export { counted, printable, quoted, textOf };

const LISTED_MAX = 20;

/** Quotes a path for a command that the user may copy into a shell. */
export function shellQuoted(path: string): string {
  if (/^[\w./-]+$/.test(path)) return path;
  return process.platform === 'win32' ? `"${path}"` : `'${path.replaceAll("'", "'\\''")}'`;
}

export function quotedList(texts: readonly string[]): string {
  const list = texts.slice(0, LISTED_MAX).map(quoted).join(', ') || '(none)';
  return texts.length > LISTED_MAX ? `${list}, ...` : list;
}

/** The output that `written` is capturing, or undefined if it is not running. */
let kept: Uint8Array[] | undefined;
let isQuiet = false;
let isClosed = false;

export function onOutputClosed(): void {
  isClosed = true;
}

/** Reports whether `write` discards its data. */
export function isOutputClosed(): boolean {
  return isClosed && kept === undefined;
}

/**
 * Captures and returns the standard output of `run`. Calls must not overlap.
 * @param quietly also suppresses standard error
 */
export async function written(run: () => Promise<void>, quietly = false): Promise<Buffer> {
  const pieces: Uint8Array[] = [];
  kept = pieces;
  isQuiet = quietly;
  try {
    await run();
  } finally {
    kept = undefined;
    isQuiet = false;
  }
  return Buffer.concat(pieces);
}

/** Writes to standard output, waiting if its buffer is full. Bytes are never escaped. */
export async function write(data: string | Uint8Array): Promise<void> {
  const bytes =
    typeof data === 'string' ? Buffer.from(process.stdout.isTTY ? forTerminal(data) : data) : data;
  if (kept !== undefined) {
    kept.push(bytes);
    return;
  }
  if (isClosed || process.stdout.write(bytes)) return;
  await once(process.stdout, 'drain').catch(() => {}); // main.ts handles the error
}

/** Writes a line to standard error. */
export function tell(line: string): void {
  if (isQuiet) return;
  process.stderr.write(`${process.stderr.isTTY ? forTerminal(line) : line}\n`);
}

export function warn(message: string): void {
  tell(`ferrisdb: warning: ${printable(message)}`);
}

/** Reports a command's result as a sentence or, with --json, as an object. */
export async function report(
  options: { readonly json?: boolean },
  result: object,
  sentence: string,
): Promise<void> {
  if (options.json) await write(`${JSON.stringify(result)}\n`);
  else tell(printable(sentence));
}

const REDRAW_MS = 100;

/** A progress line on a terminal. The count is formatted only when the line is redrawn. */
export class Progress {
  readonly #label: string;
  readonly #unit: string;
  readonly #isShown = process.stderr.isTTY === true;
  #drawnMs = 0;

  constructor(label: string, unit: string) {
    this.#label = label;
    this.#unit = unit;
  }

  /** @param fraction the completed share of the work, from 0 to 1, if it is known */
  show(count: number, fraction?: number): void {
    if (!this.#isShown || performance.now() - this.#drawnMs < REDRAW_MS) return;
    this.#drawnMs = performance.now();
    const percent = fraction === undefined ? '' : `, ${Math.floor(fraction * 100)}%`;
    process.stderr.write(`\r\x1b[K${this.#label}: ${counted(count, this.#unit)}${percent}`);
  }

  /** Erases the line. */
  end(): void {
    if (this.#drawnMs > 0) process.stderr.write('\r\x1b[K');
  }
}
