// Extracts the listings of the pitfall examples from their source file.

import type { TrapName } from './traps.ts';
import source from './traps.ts?raw';

/** Returns the source of an example's body. */
export function codeOf(name: TrapName): string {
  const [, body = ''] = new RegExp(`^  ${name}\\(.*\\n([^]*?)^  },`, 'm').exec(source) ?? [];
  return body.replace(/^ {4}/gm, '').trimEnd();
}
