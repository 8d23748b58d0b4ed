// Helpers that format an arbitrary value returned by the reader's code, or convert it to a list.

const CHARACTERS_MAX = 60;
const CHARACTERS_SHOWN = 24;

/**
 * Formats a value as a literal. Values that JSON cannot express are named, and long text is cut.
 */
export function shown(given: unknown): string {
  if (typeof given === 'string') return shownText(given);
  if (typeof given === 'function') return 'a function';
  if (typeof given === 'bigint') return `${given}n`;
  if (typeof given !== 'object' || given === null) return String(given);
  const kind = Object.prototype.toString.call(given).slice('[object '.length, -1);
  if (kind === 'Promise') return 'a promise (leave out the async)';
  if (kind !== 'Object' && kind !== 'Array') return `${/^[AEIO]/.test(kind) ? 'an' : 'a'} ${kind}`;
  return JSON.stringify(given, (_, value) => (typeof value === 'bigint' ? `${value}n` : value));
}

function shownText(text: string): string {
  const whole = written(text);
  if (whole.length <= CHARACTERS_MAX) return whole;
  let shown = text.slice(0, CHARACTERS_SHOWN);
  while (written(shown).length > CHARACTERS_MAX / 2) shown = shown.slice(0, -1); // \u0000
  return `${written(shown)}… (${text.length.toLocaleString('en-US')} characters)`;
}

/** Quotes text as JSON, and also escapes invisible line separators. */
function written(text: string): string {
  return JSON.stringify(text).replace(
    /[\u2028\u2029]/g,
    (c) => `\\u${c.charCodeAt(0).toString(16)}`,
  );
}

/**
 * Converts any iterable object to an array. Returns undefined for other values, including strings.
 */
export function listOf(given: unknown): readonly unknown[] | undefined {
  if (typeof given !== 'object' || given === null || !(Symbol.iterator in given)) return undefined;
  return [...(given as Iterable<unknown>)];
}
