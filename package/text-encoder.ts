// The `TextEncoder` of the CommonJS bundle (scripts/package.mjs). Jest's jsdom environment has none,
// and the arrays that Node's returns are not instances of that environment's `Uint8Array`.

import { TextEncoder } from 'node:util';

export default class SameRealmEncoder extends TextEncoder {
  override encode(text?: string): Uint8Array<ArrayBuffer> {
    return new Uint8Array(super.encode(text));
  }
}
