// The DEFLATE implementation for codec 1. It uses fflate, a pure JavaScript library, so the output
// is identical on every platform. `open` registers it automatically. Call `useDeflate` first if you
// create a `Store` directly and want compression.

import { deflateSync, inflateSync } from 'fflate';
import { registerDeflate } from './codec.ts';

/** The fastest level and a 4096-entry hash table find most of the matches in a 4 KiB block. */
const OPTIONS = { level: 1, mem: 0 } as const;

/** Makes the 'deflate' codec available to all stores. */
export function useDeflate(): void {
  registerDeflate({
    deflate: (bytes) => deflateSync(bytes, OPTIONS),
    inflate: (deflated, buffer) => inflateSync(deflated, { out: buffer }),
  });
}
