// Converts parameter values to SQL literals. Logs print them in the notation of Ruby, Python,
// JavaScript or JSON, and these are similar enough for one reader:
//
//     [["id", 1], ["name", "Ada"]]      (1, 'Ada')      [1, "Ada"]      {"$1": 1, "$2": "Ada"}

/** SQL literals by parameter name or by position, starting at "1". */
export type LoggedValues = ReadonlyMap<string, string>;

const TOKEN = /"(?:[^"\\]|\\.)*"?|'(?:[^'\\]|\\.)*'?|./gs;
const STRING = /^(?:"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*')$/s;
/** Leading zeros indicate text, such as a postal code. */
const NUMBER = /^-?(0|[1-9]\d*)(\.\d+)?(e[+-]?\d+)?$/i;
const NAMED = /^["']?[$:@]?(\w+)["']?\s*:\s*(.*)$/s;
/** The texts that Rails logs in place of a value. */
const WITHHELD = /^(\[FILTERED\]|<\d+ bytes of binary data>)$/;
/** Prisma logs a time in this form, but stores it as milliseconds since 1970. */
const PRISMA_TIME = /^"?(\d{4}-\d\d-\d\d) (\d\d:\d\d:\d\d(?:\.\d+)?) UTC"?$/;
const ESCAPES: Readonly<Record<string, string>> = { b: '\b', f: '\f', n: '\n', r: '\r', t: '\t' };

/** Reads the list at the start of `text`, and omits each value that is withheld or unrecognized. */
export function readValues(text: string): LoggedValues {
  const values = new Map<string, string>();
  for (const [index, item] of itemsOf(text).entries()) {
    const named = text.startsWith('{') ? NAMED.exec(item) : null;
    const value = text.startsWith('[[') ? itemsOf(item)[1] : (named?.[2] ?? item);
    const literal = loggedLiteral(value ?? '');
    if (literal !== undefined) values.set(named?.[1] ?? `${index + 1}`, literal);
  }
  return values;
}

/** Converts what the reader typed. Anything other than a SQL literal is text. */
export function typedLiteral(typed: string): string {
  const text = typed.trim();
  const isLiteral =
    NUMBER.test(text) || /^(null|true|false|x'([\da-f]{2})*'|'([^']|'')*')$/i.test(text);
  if (isLiteral) return text;
  return quote(/^"([^"]*)"$/.exec(text)?.[1] ?? text);
}

/** Splits a bracketed list at its own commas. An item that the log cut off is left out. */
function itemsOf(text: string): string[] {
  const items: string[] = [];
  let depth = 0;
  let start = 1;
  for (const { 0: token, index } of text.matchAll(TOKEN)) {
    if ('[({'.includes(token)) depth++;
    if ('])}'.includes(token)) depth--;
    if (depth === 0 || (depth === 1 && token === ',')) {
      items.push(text.slice(start, index).trim());
      start = index + 1;
    }
    if (depth <= 0) break;
  }
  return items;
}

function loggedLiteral(text: string): string | undefined {
  if (NUMBER.test(text)) return text;
  if (/^-?\d+n$/.test(text)) return text.slice(0, -1);
  if (/^(null|nil|None)$/.test(text)) return 'NULL';
  if (/^true$/i.test(text)) return '1';
  if (/^false$/i.test(text)) return '0';
  const time = PRISMA_TIME.exec(text);
  if (time) return loggedLiteral(`${Date.parse(`${time[1]}T${time[2]}Z`)}`);
  const string = /^Decimal\((.*)\)$/.exec(text)?.[1] ?? text;
  if (!STRING.test(string)) return undefined;
  const content = withoutEscapes(string.slice(1, -1));
  return WITHHELD.test(content) ? undefined : quote(content);
}

function withoutEscapes(text: string): string {
  return text.replace(/\\(u[\da-fA-F]{4}|x[\da-fA-F]{2}|.)/gs, (_, code: string) =>
    code.length > 1
      ? String.fromCharCode(Number.parseInt(code.slice(1), 16))
      : (ESCAPES[code] ?? code),
  );
}

function quote(text: string): string {
  return `'${text.replaceAll("'", "''")}'`;
}
