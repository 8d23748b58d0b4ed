// A template tag for captions that mix text with code, concepts or byte fields:
//
//     sentence`The get of ${code(key)} reads ${count} blocks.`

import { show, text } from '../engine.ts';
import type { Caption, CaptionPart } from './caption.ts';

export function sentence(
  texts: TemplateStringsArray,
  ...values: readonly (number | CaptionPart | Caption)[]
): Caption {
  return texts
    .flatMap((text, index) => [text, values[index] ?? ''].flat())
    .map((part) => (typeof part === 'number' ? String(part) : part))
    .filter((part) => part !== '');
}

export function code(text: string): CaptionPart {
  return { code: text };
}

/** Returns a key or a value as code, in hexadecimal if it is not printable. */
export function keyCode(bytes: Uint8Array): CaptionPart {
  if (/^[^\p{C}\ufffd]+$/u.test(text(bytes)))
    return code(text(bytes).replace(/^(.{32}).+/u, '$1…'));
  return code(show(bytes).replace(/^"(.+)"$/, '$1'));
}
