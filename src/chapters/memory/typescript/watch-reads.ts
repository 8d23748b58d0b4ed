// Observes an unmodified engine function through its input.

/** Returns a proxy for `bytes` that reports each read of a byte. */
export function watchReads(
  bytes: Uint8Array,
  onRead: (at: number, value: number) => void,
): Uint8Array {
  return new Proxy(bytes, {
    get(_, name) {
      if (name === 'length') return bytes.length;
      const at = Number(name);
      const value = bytes[at];
      if (value !== undefined) onRead(at, value);
      return value;
    },
  });
}
