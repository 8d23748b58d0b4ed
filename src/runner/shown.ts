// What a reader's function has given back, which may be anything: in words, and as a list.

const CHARACTERS_MAX = 60;
const CHARACTERS_SHOWN = 24;

/** A value as code would write it; what JSON can't say is named, and long text is cut. */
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

/** As JSON has it, but for line breaks that nobody would see. */
function written(text: string): string {
  return JSON.stringify(text).replace(
    /[\u2028\u2029]/g,
    (c) => `\\u${c.charCodeAt(0).toString(16)}`,
  );
}

/** Whatever can be walked with `for ... of` is a list; text is none. */
export function listOf(given: unknown): readonly unknown[] | undefined {
  if (typeof given !== 'object' || given === null || !(Symbol.iterator in given)) return undefined;
  return [...(given as Iterable<unknown>)];
}
