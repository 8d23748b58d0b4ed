// Formats a watched value as the drawings do, in a few characters.

import { text } from '../../kit/engine.ts';
import type { Watch } from '../../kit/play/breakpoint.ts';
import { grouped } from '../../kit/text/format.ts';
import { msText } from '../../kit/text/time.ts';

const LENGTH_MAX = 48;
const ITEMS_MAX = 6;
const HEX_BYTES_MAX = 8;
const UNPRINTABLE = /[\p{Cc}\uFFFD]/u;

export function valueText(
  value: unknown,
  format: Watch['format'],
  nodeName: (node: number) => string,
): string {
  if (Array.isArray(value) || value instanceof Set) {
    const all = [...value];
    const items = all.slice(0, ITEMS_MAX).map((item) => itemText(item, format, nodeName));
    if (all.length > ITEMS_MAX) items.push(`${grouped(all.length - ITEMS_MAX)} more`);
    return `[${items.join(', ')}]`;
  }
  return itemText(value, format, nodeName);
}

const itemText: typeof valueText = (value, format, nodeName) => {
  if (typeof value === 'number') {
    if (format === 'server') return value === 0 ? 'none (0)' : nodeName(value);
    if (format === 'checksum') return (value >>> 0).toString(16).padStart(8, '0');
    if (format === 'duration') return msText(value);
    return String(Number.isInteger(value) ? value : +value.toPrecision(4));
  }
  if (typeof value === 'string') return format === 'text' ? cut(value) : `'${cut(value)}'`;
  if (!(value instanceof Uint8Array)) return Object(value) === value ? '{…}' : String(value);
  if (!UNPRINTABLE.test(text(value))) return itemText(text(value), format, nodeName);
  return value.length > HEX_BYTES_MAX ? `${value.length} bytes` : `0x${value.toHex()}`;
};

function cut(whole: string): string {
  const characters = [...whole];
  return characters.length > LENGTH_MAX
    ? `${characters.slice(0, LENGTH_MAX - 1).join('')}…`
    : whole;
}
