// Formats the arguments of `console.log` as one line, in the style of Node.js:
//
//     console.log('put', { ada: '5' }, new Map([[1, [2]]]))     put { ada: "5" } Map(1) { 1 => [2] }
//     console.log(new TextEncoder().encode('hi\n'))             Uint8Array(3) <68 69 0a> "hi\n"

const DEPTH_MAX = 4;
const ITEMS_MAX = 32;
const CHARACTERS_MAX = 1_000;

/** Formats the arguments of one console call. Supports placeholders such as `%s` and `%d`. */
export function consoleText(given: readonly unknown[]): string {
  const rest = [...given];
  if (typeof rest[0] === 'string')
    rest[0] = rest[0].replace(/%[sdifoOc]/g, (placeholder) => {
      if (rest.length < 2) return placeholder;
      const [value] = rest.splice(1, 1);
      return placeholder === '%c' ? '' : argumentText(value);
    });
  return truncated(rest.map(argumentText).join(' '));
}

/** Formats any value, and quotes strings. */
export function valueText(value: unknown): string {
  return truncated(nestedText(value, []));
}

function argumentText(value: unknown): string {
  return typeof value === 'string' ? value : nestedText(value, []);
}

function truncated(text: string): string {
  return text.length <= CHARACTERS_MAX ? text : `${text.slice(0, CHARACTERS_MAX)}…`;
}

function nestedText(value: unknown, parents: readonly object[]): string {
  if (typeof value === 'string') return JSON.stringify(value);
  if (typeof value === 'bigint') return `${value}n`;
  if (typeof value === 'function') return `[Function ${value.name || '(anonymous)'}]`;
  if (typeof value !== 'object' || value === null) return String(value);
  if (parents.includes(value)) return '[Circular]';
  if (value instanceof Error || value instanceof RegExp) return String(value);
  if (value instanceof Date) return value.toJSON() ?? 'Invalid Date';
  const name = kindOf(value);
  if (value instanceof ArrayBuffer) return bytesText(name, new Uint8Array(value));
  if (value instanceof Uint8Array || value instanceof DataView)
    return bytesText(name, new Uint8Array(value.buffer, value.byteOffset, value.byteLength));
  if (parents.length >= DEPTH_MAX) return `[${name}]`;
  return containerText(name, value, (child) => nestedText(child, [...parents, value]));
}

function kindOf(value: object): string {
  const tag = Object.prototype.toString.call(value).slice('[object '.length, -1);
  return Object.getPrototypeOf(value)?.constructor?.name || tag;
}

function containerText(name: string, value: object, text: (child: unknown) => string): string {
  if (Array.isArray(value)) return `[${listed(value, value.length, text)}]`;
  if (ArrayBuffer.isView(value)) {
    const numbers = value as Float64Array;
    return `${name}(${numbers.length}) [${listed(numbers, numbers.length, text)}]`;
  }
  if (value instanceof Set)
    return `${name}(${value.size}) ${braced(listed(value, value.size, text))}`;
  if (value instanceof Map) {
    const entries = listed(value, value.size, ([key, item]) => `${text(key)} => ${text(item)}`);
    return `${name}(${value.size}) ${braced(entries)}`;
  }
  // Methods would bury the data of an object such as a file, so they appear only if there is none.
  const all = Object.entries(value);
  const data = all.filter(([, item]) => typeof item !== 'function');
  const fields = data.length > 0 ? data : all;
  const body = listed(fields, fields.length, ([key, item]) => `${keyText(key)}: ${text(item)}`);
  return name === 'Object' ? braced(body) : `${name} ${braced(body)}`;
}

function listed<T>(items: Iterable<T>, count: number, text: (item: T) => string): string {
  const parts: string[] = [];
  let characters = 0;
  for (const item of items) {
    if (parts.length === ITEMS_MAX || characters > CHARACTERS_MAX) break;
    const part = text(item);
    parts.push(part);
    characters += part.length;
  }
  if (count > parts.length) parts.push(`… ${count - parts.length} more`);
  return parts.join(', ');
}

function braced(body: string): string {
  return body === '' ? '{}' : `{ ${body} }`;
}

function keyText(key: string): string {
  return /^[\w$]+$/.test(key) ? key : JSON.stringify(key);
}

/** Shows the first bytes in hexadecimal, and also as text if they are printable. */
function bytesText(name: string, bytes: Uint8Array): string {
  const first = bytes.subarray(0, ITEMS_MAX);
  const more = bytes.length > first.length ? '…' : '';
  const hex = Array.from(first, (byte) => byte.toString(16).padStart(2, '0')).join(' ');
  const text = String.fromCharCode(...first);
  const printable = /^[ -~\t\n]+$/.test(text) ? ` ${JSON.stringify(text)}${more}` : '';
  return `${name}(${bytes.length}) <${hex}${more}>${printable}`;
}
