// The codec for a table of message declarations (fields.ts).
//
//     codec.encode(from, to, message)  ->  | envelope | body |
//     codec.decode(bytes, from, to)    ->  the message, or undefined if it must be dropped
//
// 1. Decoding never throws, because a malformed message must not stop a server.
// 2. The entries, values and chunks of a decoded message are views into the received bytes.
// 3. The spans from `describe` cover every byte exactly once, even in a damaged message.

import { assert } from '../base/assert.ts';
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
import type { Body } from './fields.ts';

/** A message of any type. */
export interface AnyMessage {
  readonly type: string;
}

/** The encodings of all types in a message union. */
export type Bodies<M extends AnyMessage> = {
  readonly [K in M['type']]: Body<Omit<Extract<M, { type: K }>, 'type'>>;
};

const scratch = new ByteWriter(1 << 12);

export class MessageCodec<M extends AnyMessage> {
  readonly #bodies: Readonly<Record<string, Body>>;
  readonly #byKind: (Body | undefined)[] = [];
  readonly #names: (string | undefined)[] = [];

  constructor(bodies: Bodies<M>) {
    this.#bodies = bodies as Readonly<Record<string, Body>>;
    for (const [type, body] of Object.entries(this.#bodies)) {
      assert(this.#byKind[body.kind] === undefined, 'each message type must have its own kind');
      this.#byKind[body.kind] = body;
      this.#names[body.kind] = type;
    }
  }

  /** Encodes a message. The caller owns the result. */
  encode(from: NodeId, to: NodeId, message: M): Uint8Array<ArrayBuffer> {
    const body = this.#bodies[message.type] as Body;
    scratch.clear();
    beginEnvelope(scratch, body.kind, from, to);
    body.write(scratch, message);
    return sealEnvelope(scratch);
  }

  /** Decodes a message. Returns undefined if it is damaged, unknown or wrongly addressed. */
  decode(bytes: Uint8Array, from: NodeId, to: NodeId): M | undefined {
    const kind = kindOf(bytes);
    if (kind === undefined || !isBetween(bytes, from, to)) return undefined;
    return this.#read(bytes, kind);
  }

  /** Decodes a message for inspection, without checking its sender and receiver. */
  peek(bytes: Uint8Array): M | undefined {
    const kind = kindOf(bytes);
    return kind === undefined ? undefined : this.#read(bytes, kind);
  }

  /** Describes the bytes of a message. */
  describe(bytes: Uint8Array): Span {
    const size = bytes.length;
    const doc = 'a message between two nodes';
    if (size < BODY_AT) {
      const children = size > 0 ? [corrupt('envelope', 0, size, 'truncated')] : [];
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
      const message = body.read(reader, this.#names[kind] as string);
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
    if (body === undefined) return [corrupt('body', BODY_AT, size, 'unknown message kind')];
    if (size < body.fixed.size) return [corrupt('body', BODY_AT, size, 'truncated')];
    const restAt = BODY_AT + body.fixed.size;
    const fixed = body.fixed.spans(viewOf(bytes), BODY_AT);
    const children = [...fixed, ...describeRest(body, bytes, restAt)];
    const doc = 'the message body';
    const name = this.#names[kind] ?? '';
    return [{ name, kind: 'value', offset: BODY_AT, size, doc, children }];
  }
}

/** Describes the variable-length part, or marks it as corrupt. */
function describeRest(body: Body, bytes: Uint8Array, offset: number): Span[] {
  const size = bytes.length - offset;
  if (size === 0) return [];
  try {
    const spans = body.describeRest?.(bytes, offset);
    if (spans !== undefined) return spans;
  } catch (error) {
    if (!isFerrisError(error)) throw error;
  }
  return [corrupt('rest', offset, size, 'unexpected bytes')];
}

function corrupt(name: string, offset: number, size: number, doc: string): Span {
  return { name, kind: 'corrupt', offset, size, doc };
}
