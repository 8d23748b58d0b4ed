// Operations on JSON source text. Every function requires text that JSON.parse accepts.
//
// The result of JSON.parse cannot be stored or exported: it rounds long numbers, and it moves fields
// with names like "2023" to the front of an object.

/** Returns the source text of each field of an object, or each element of an array, in order. */
export function membersOf(json: string): Map<string, string> {
  const members = new Map<string, string>();
  let name: string | undefined;
  let start = 1;
  let depth = 0;
  for (let at = 1; depth >= 0; at++) {
    const char = json[at];
    if (char === '"') at = stringEnd(json, at) - 1;
    else if (char === '{' || char === '[') depth++;
    else if (char === '}' || char === ']') depth--;

    if (depth === 0 && char === ':') {
      name = parseString(json.slice(start, at).trim());
      start = at + 1;
    } else if (depth < 0 || (depth === 0 && char === ',')) {
      const value = json.slice(start, at).trim();
      if (value !== '') members.set(name ?? String(members.size), value);
      start = at + 1;
    }
  }
  return members;
}

export function isContainer(json: string): boolean {
  return json[0] === '{' || json[0] === '[';
}

export function parseString(json: string): string {
  return json.includes('\\') ? JSON.parse(json) : json.slice(1, -1);
}

/** Returns a string's contents, an empty string for null, and compact JSON for any other value. */
export function plainText(json: string): string {
  if (json[0] === '"') return parseString(json);
  return json === 'null' ? '' : compact(json);
}

const NUMBER_OR_SPACE = /[-\d][-+.\deE]*|\s+/y;

/**
 * Formats JSON as JSON.stringify would, but keeps the field order and the value of every number.
 * @param mapString is applied to every string, including field names
 */
export function compact(json: string, mapString?: (text: string) => string): string {
  let result = '';
  let copied = 0;
  for (let at = 0; at < json.length;) {
    const char = json[at]!;
    if (char > '9' || char === ',') {
      at++; // punctuation, or a letter of true, false or null
      continue;
    }
    NUMBER_OR_SPACE.lastIndex = at;
    const isString = char === '"';
    const token = isString ? json.slice(at, stringEnd(json, at)) : NUMBER_OR_SPACE.exec(json)![0];
    let replacement = '';
    if (isString) replacement = formatString(token, mapString);
    else if (char > ' ') replacement = formatNumber(token);
    if (replacement !== token) {
      result += json.slice(copied, at) + replacement;
      copied = at + token.length;
    }
    at += token.length;
  }
  return result + json.slice(copied);
}

function formatString(token: string, mapString?: (text: string) => string): string {
  const text = parseString(token);
  const mapped = mapString?.(text) ?? text;
  return mapped === text && !token.includes('\\') ? token : JSON.stringify(mapped);
}

/** Shortens 1.50 to 1.5, but leaves a number unchanged if a double cannot represent it. */
function formatNumber(token: string): string {
  if (!/[.eE]/.test(token)) return token;
  const number = Number(token);
  const shortest = String(number);
  if (shortest === token || !Number.isFinite(number) || Object.is(number, -0)) return token;
  return significantDigits(shortest) === significantDigits(token) ? shortest : token;
}

function significantDigits(number: string): string {
  return /[1-9](\d*[1-9])?/.exec(number.replace(/\.|e.*/gi, ''))?.[0] ?? '';
}

/** Returns the index after the closing quote of the string that opens at `start`. */
function stringEnd(json: string, start: number): number {
  let at = start + 1;
  while (json[at] !== '"') at += json[at] === '\\' ? 2 : 1;
  return at + 1;
}
