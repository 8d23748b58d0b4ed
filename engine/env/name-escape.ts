// Escapes file names so that any host file system accepts them and keeps them distinct.
//
//     000001.wal    ->  000001.wal          lowercase letters, digits and - _ .
//     Größe/2       ->  =4772c3b6c39f652f32 everything else: = and hexadecimal UTF-8
//
// 1. Names never collide, even if the file system ignores case (Windows, macOS) or normalizes
//    accents, because an escaped name has no uppercase or accented letters.
// 2. 120 bytes become at most 241 characters, and every file system allows 255.
// 3. `=` followed by anything other than hexadecimal is never an escaped name, so backends can use
//    such names for their own files.

import { text, utf8 } from '../base/bytes.ts';

const PLAIN = /^[a-z0-9_-](?:[a-z0-9_.-]*[a-z0-9_-])?$/;
// Windows treats these names as devices, with or without an extension.
const DEVICE = /^(?:con|prn|aux|nul|com[0-9]|lpt[0-9])(?:\.|$)/;
const ESCAPED = /^=((?:[0-9a-f]{2})+)$/;

/** Returns the host file name for `name`. */
export function escapeName(name: string): string {
  return PLAIN.test(name) && !DEVICE.test(name) ? name : `=${utf8(name).toHex()}`;
}

/** Reverses `escapeName`. Returns undefined if `escapeName` cannot have produced `escaped`. */
export function unescapeName(escaped: string): string | undefined {
  const digits = ESCAPED.exec(escaped)?.[1];
  const name = digits === undefined ? escaped : text(Uint8Array.fromHex(digits));
  return escapeName(name) === escaped ? name : undefined;
}
