// Prints results on standard output and everything else on standard error.
//
// Keys and values are untrusted. Their control characters could move the cursor, change colors or
// rename the window, so they are escaped on a terminal.

import { once } from 'node:events';

const strict = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

// Control characters, line separators, and bidirectional formatting characters.
const UNSAFE = /[\p{Cc}\u061c\u200e\u200f\u2028-\u202e\u2066-\u2069]/gu;
const NAMED: Record<string, string> = { '\n': '\\n', '\r': '\\r', '\t': '\\t' };

/** Decodes UTF-8, or returns undefined if the bytes are not valid UTF-8. */
export function textOf(bytes: Uint8Array): string | undefined {
  try {
    return strict.decode(bytes);
  } catch {
    return undefined;
  }
}

/** Returns a single line that is safe to print. Binary data is escaped byte by byte. */
export function printable(data: string | Uint8Array): string {
  const text = typeof data === 'string' ? data : textOf(data);
  if (text === undefined) return Array.from(data as Uint8Array, byteShown).join('');
  return text.replace(UNSAFE, (mark) => NAMED[mark] ?? escaped(mark.charCodeAt(0)));
}

function byteShown(byte: number): string {
  return byte >= 0x20 && byte < 0x7f ? String.fromCharCode(byte) : escaped(byte);
}

function escaped(code: number): string {
  return code < 0x100 ? `\\x${code.toString(16).padStart(2, '0')}` : jsonEscape(code);
}

function jsonEscape(code: number): string {
  return `\\u${code.toString(16).padStart(4, '0')}`;
}

/** Escapes control characters other than tabs and line endings. Valid JSON remains valid. */
function forTerminal(text: string): string {
  return text
    .replaceAll('\r\n', '\n')
    .replace(UNSAFE, (char) => ('\n\t'.includes(char) ? char : jsonEscape(char.charCodeAt(0))));
}

const QUOTED_CHARACTERS_MAX = 80;
const LISTED_MAX = 20;

/** Quotes user text for a message, truncating it if it is long. */
export function quoted(text: string): string {
  const ellipsis = text.length > QUOTED_CHARACTERS_MAX ? '...' : '';
  return `"${printable(text.slice(0, QUOTED_CHARACTERS_MAX))}${ellipsis}"`;
}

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
  if (!process.stdout.write(bytes)) await once(process.stdout, 'drain');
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

/** `counted(1200, 'row')` returns `1,200 rows`. */
export function counted(count: number, singular: string, plural = `${singular}s`): string {
  return `${count.toLocaleString('en')} ${count === 1 ? singular : plural}`;
}
