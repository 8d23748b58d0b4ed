// Describes a value in a few characters, without calling any of its getters or methods.

import { hex } from '../engine.ts';

const LENGTH_MAX = 24;
const ITEMS_MAX = 3;

export function brief(value: unknown): string {
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array)
    return atom(value);
  if (value instanceof Map || value instanceof Set) return `${value.size} in all`;
  if (ArrayBuffer.isView(value)) return `${value.byteLength} bytes`;
  if (Array.isArray(value))
    return value.length > ITEMS_MAX || value.some((item) => atom(item) === '…')
      ? `[${value.length} ${value.length === 1 ? 'item' : 'items'}]`
      : `[${value.map(atom).join(', ')}]`;
  const fields: string[] = [];
  for (const name in value) {
    const text = atom(Object.getOwnPropertyDescriptor(value, name)?.value ?? {});
    const isFull = fields.length === ITEMS_MAX || fields.join().length > LENGTH_MAX;
    if (isFull) return `{${fields.join(', ')}, …}`;
    if (text !== '…') fields.push(`${name}: ${text}`);
  }
  return `{${fields.join(', ') || '…'}}`;
}

function atom(value: unknown): string {
  if (value instanceof Uint8Array) return bytesText(value);
  if (typeof value === 'string') return `'${cut(value)}'`;
  if (typeof value === 'function') return 'a function';
  if (typeof value === 'number' && !Number.isInteger(value)) return String(+value.toFixed(3));
  return typeof value === 'object' && value !== null ? '…' : String(value);
}

/** Keys and values are shown as text, if they are printable. */
function bytesText(bytes: Uint8Array): string {
  const head = bytes.subarray(0, LENGTH_MAX + 1);
  if (head.every((byte) => byte >= 0x20 && byte < 0x7f)) return atom(String.fromCharCode(...head));
  return bytes.length > LENGTH_MAX / 3 ? `${bytes.length} bytes` : `0x${hex(bytes)}`;
}

function cut(text: string): string {
  return text.length > LENGTH_MAX ? `${text.slice(0, LENGTH_MAX - 1)}…` : text;
}
