// Tells a released link that a raised version has retired from one that broke by accident.

import { assert } from 'vitest';
import type { LinkedHistory } from '../../engine/console/share-link.ts';

const REJECTED =
  'A released link to this figure no longer opens. Accept its actions again, or raise its version; see tests/compatibility/README.md.';

/** Decodes a link without validating it. */
export function contentsOf(link: string): LinkedHistory {
  const json = Buffer.from(link.slice(link.indexOf('.') + 1), 'base64url').toString();
  const [, version, seed, actions, cursor] = JSON.parse(json);
  return { version, seed, actions, cursor };
}

/** Expects a rejected link to be older than its figure's `version`, and the message to say so. */
export function expectOutdated(link: string, version: number, message: string): void {
  assert(contentsOf(link).version < version && message.includes('another version'), REJECTED);
}
