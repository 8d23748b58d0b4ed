/** Converts a decoded value to the form that fixtures store: bytes as hex, maps as entry lists. */
export function plainJson(value: unknown): unknown {
  const text = JSON.stringify(value, (_key, part) => {
    if (part instanceof Uint8Array) return part.toHex();
    if (typeof part === 'bigint') return `${part}n`;
    return part instanceof Map ? [...part] : part;
  });
  return JSON.parse(text);
}
