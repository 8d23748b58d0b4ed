// Messages to bytes and back, for any set of messages: a table says how each is written.
//
//    codec.encode(from, to, message)  ->  | envelope | body |
//    codec.decode(bytes, from, to)    ->  the message, or undefined: drop it
//
// 1. Whatever the bytes are, decoding never throws: a network may bring anything, and a bad
//    message must not stop a server.
// 2. Entries, values and chunks of a decoded message are views of the bytes that came.
// 3. `describe` names every byte; its spans tile the message, damaged or not.

import { isFerrisError } from '../base/errors.ts';
import { type Span, viewOf } from '../base/layout.ts';
import type { NodeId } from '../env/program.ts';
import { ByteReader, ByteWriter } from './byte-cursor.ts';
import {
  BODY_AT,
  beginEnvelope,
  describeEnvelope,
  EnvelopeHeader,
  isBetween,
  kindOf,
  sealEnvelope,
} from './envelope.ts';

/** Anything that is sent: its type says what it is. */
export interface AnyMessage {
  readonly type: string;
}

/** How one type of message is written, read and described. */
export interface Body<M extends AnyMessage = AnyMessage> {
  /** In the envelope; never used for anything else. */
  readonly kind: number;
  readonly fixed: { readonly size: number; spans(view: DataView, offset: number): Span[] };
  write(writer: ByteWriter, message: M): void;
  /** @throws FERRIS_CORRUPTION */
  read(reader: ByteReader): M;
  /** Names what follows the fixed part: the bytes from `offset` on. */
  describeRest?(bytes: Uint8Array, offset: number): Span[];
}

/** A body for each type of message. */
export type Bodies<M extends AnyMessage> = {
  readonly [K in M['type']]: Body<Extract<M, { type: K }>>;
};

const scratch = new ByteWriter(1 << 12);

export class MessageCodec<M extends AnyMessage> {
  readonly #bodies: Readonly<Record<string, Body>>;
  readonly #byKind: (Body | undefined)[] = [];
  readonly #names: (string | undefined)[] = [];

  constructor(bodies: Bodies<M>) {
    this.#bodies = bodies as Readonly<Record<string, Body>>;
    for (const [type, body] of Object.entries(this.#bodies)) {
      this.#byKind[body.kind] = body;
      this.#names[body.kind] = type;
    }
  }

  /** The bytes of a message, which nobody else holds. */
  encode(from: NodeId, to: NodeId, message: M): Uint8Array<ArrayBuffer> {
    const body = this.#bodies[message.type] as Body;
    scratch.clear();
    beginEnvelope(scratch, body.kind, from, to);
    body.write(scratch, message);
    return sealEnvelope(scratch);
  }

  /** The message in these bytes, if it is whole, known, and really from the one to the other. */
  decode(bytes: Uint8Array, from: NodeId, to: NodeId): M | undefined {
    const kind = kindOf(bytes);
    if (kind === undefined || !isBetween(bytes, from, to)) return undefined;
    return this.#read(bytes, kind);
  }

  /** The same, whoever it is for: to look at. */
  peek(bytes: Uint8Array): M | undefined {
    const kind = kindOf(bytes);
    return kind === undefined ? undefined : this.#read(bytes, kind);
  }

  /** The bytes of a message, named. */
  describe(bytes: Uint8Array): Span {
    const size = bytes.length;
    const doc = 'what one node sends to another';
    if (size < BODY_AT) {
      const children = size > 0 ? [corrupt('envelope', 0, size, 'it is cut short')] : [];
      return { name: 'a message', kind: 'header', offset: 0, size, doc, children };
    }
    const children = [describeEnvelope(bytes), ...this.#describeBody(bytes)];
    return { name: 'a message', kind: 'header', offset: 0, size, doc, children };
  }

  #read(bytes: Uint8Array, kind: number): M | undefined {
    const body = this.#byKind[kind];
    if (body === undefined) return undefined;
    const reader = new ByteReader(bytes, BODY_AT);
    try {
      const message = body.read(reader);
      reader.finish();
      return message as M;
    } catch (error) {
      if (isFerrisError(error, 'FERRIS_CORRUPTION')) return undefined;
      throw error;
    }
  }

  #describeBody(bytes: Uint8Array): Span[] {
    const kind = bytes[EnvelopeHeader.at.kind] as number;
    const body = this.#byKind[kind];
    const size = bytes.length - BODY_AT;
    if (size === 0) return [];
    if (body === undefined) return [corrupt('body', BODY_AT, size, 'of no known kind')];
    if (size < body.fixed.size) return [corrupt('body', BODY_AT, size, 'it is cut short')];
    const restAt = BODY_AT + body.fixed.size;
    const fixed = body.fixed.spans(viewOf(bytes), BODY_AT);
    const children = [...fixed, ...describeRest(body, bytes, restAt)];
    const doc = 'what the message says';
    const name = this.#names[kind] ?? '';
    return [{ name, kind: 'value', offset: BODY_AT, size, doc, children }];
  }
}

/** What follows the fixed part, if it can be made sense of. */
function describeRest(body: Body, bytes: Uint8Array, offset: number): Span[] {
  const size = bytes.length - offset;
  if (size === 0) return [];
  try {
    const spans = body.describeRest?.(bytes, offset);
    if (spans !== undefined) return spans;
  } catch (error) {
    if (!isFerrisError(error)) throw error;
  }
  return [corrupt('rest', offset, size, 'nothing belongs here')];
}

function corrupt(name: string, offset: number, size: number, doc: string): Span {
  return { name, kind: 'corrupt', offset, size, doc };
}
