// Formats untrusted text and counts for the messages of imports and of the command line.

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
export function forTerminal(text: string): string {
  return text
    .replaceAll('\r\n', '\n')
    .replace(UNSAFE, (char) => ('\n\t'.includes(char) ? char : jsonEscape(char.charCodeAt(0))));
}

const QUOTED_CHARACTERS_MAX = 80;

/** Quotes user text for a message, truncating it if it is long. */
export function quoted(text: string): string {
  const ellipsis = text.length > QUOTED_CHARACTERS_MAX ? '...' : '';
  return `"${printable(text.slice(0, QUOTED_CHARACTERS_MAX))}${ellipsis}"`;
}

/** `counted(1200, 'row')` returns `1,200 rows`. */
export function counted(count: number, singular: string, plural = `${singular}s`): string {
  return `${count.toLocaleString('en')} ${count === 1 ? singular : plural}`;
}
