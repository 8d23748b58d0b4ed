// Captions: the sentence below a drawing, which narrates a step or describes an event.
//
// A caption is a list of parts, so that concepts and byte fields have the same color and symbol in
// the sentence as in the drawing (see src/kit/styles/concepts.css):
//
//     ['The first ', { code: '512' }, ' bytes are now ', { concept: 'durable' }, '.']

import type { SpanKind } from '../engine.ts';

/** The time that the eye needs to move to a new caption. */
export const GLANCE_MS = 500;

/** A concept with its own color and symbol. */
export type Concept =
  | 'volatile'
  | 'durable'
  | 'lost'
  | 'corrupt'
  | 'current'
  | 'leader'
  | 'candidate'
  | 'follower'
  | 'learner'
  | 'committed'
  | 'replicated'
  | 'appended'
  | 'intent'
  | 'version'
  | 'aborted';

/** Plain text, a concept (with `text` to override its wording), a byte field, code or a link. */
export type CaptionPart =
  | string
  | { readonly concept: Concept; readonly text?: string }
  | { readonly field: SpanKind; readonly text: string }
  | { readonly code: string }
  | { readonly href: string; readonly text: string };

export type Caption = readonly CaptionPart[];

/** A caption as a figure may write it. */
export type CaptionSource = Caption | string;

/** Returns the plain text of a part. */
function partText(part: CaptionPart): string {
  if (typeof part === 'string') return part;
  if ('code' in part) return part.code;
  if ('field' in part || 'href' in part) return part.text;
  return part.text ?? part.concept;
}

/** Returns the caption as plain text, for the event list and for tests. */
export function captionText(caption: Caption): string {
  return caption.map(partText).join('');
}

/** Returns the caption's markup, with the classes of src/kit/styles/concepts.css. */
export function captionHtml(caption: Caption): string {
  return caption.map(partHtml).join('');
}

function partHtml(part: CaptionPart): string {
  const escaped = (text: string) => text.replace(/[&<"]/g, (sign) => `&#${sign.charCodeAt(0)};`);
  const text = escaped(partText(part));
  if (typeof part === 'string') return text;
  if ('code' in part) return `<code translate="no">${withSidesIsolated(text)}</code>`;
  if ('href' in part) return `<a href="${escaped(part.href)}">${text}</a>`;
  const [kind, name] = 'field' in part ? ['field', part.field] : ['concept', part.concept];
  return `<span class="${kind}" data-${kind}="${escaped(name)}">${text}</span>`;
}

/** A right-to-left key would otherwise change places with its value. */
function withSidesIsolated(html: string): string {
  const isRightToLeft = /[\p{Script=Arabic}\p{Script=Hebrew}]/u.test(html);
  return isRightToLeft ? `<bdi>${html.replaceAll(' = ', '</bdi> = <bdi>')}</bdi>` : html;
}

/** Converts plain text to a caption with a single part. */
export function captionOf(text: CaptionSource): Caption {
  return typeof text === 'string' ? [text] : text;
}
