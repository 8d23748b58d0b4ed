// Client sessions, which ensure that a retried command is applied only once (thesis, 6.3).
//
// A client that gets no response cannot know whether its command was applied. It resends the
// command with the same request number, possibly to another server, so the log may contain the
// command twice. The state machine therefore stores each client's last request number and result:
//
//     client 101, request 7      newer than 6: apply it and store the result
//     client 101, request 7      a duplicate: return the stored result
//     client 101, request 6      stale: the client has moved on, so ignore it
//
// 1. A client has one request in flight, so one stored result per client is enough.
// 2. Request numbers only increase, even across client restarts (client.ts).
// 3. Sessions are replicated state: they are included in snapshots, and only the log changes them.
//
// Sessions never expire here, so every client leaves one small record behind. With many short-lived
// clients, servers would have to agree on session expiry through the log.

import { EMPTY_BYTES } from '../../base/bytes.ts';
import type { ByteReader, ByteWriter } from '../../wire/byte-cursor.ts';
import type { Answer } from './commands.ts';

/** A client's last request number and its result. */
export interface Session {
  readonly request: number;
  readonly answer: Answer;
}

/** The action for a request: apply it, ignore it, or return this stored result. */
export type Verdict = 'apply' | 'stale' | Answer;

export function checkSession(session: Session | undefined, request: number): Verdict {
  if (session === undefined || request > session.request) return 'apply';
  return request === session.request ? session.answer : 'stale';
}

// Session encoding:  request u64 | outcome u8 | has value u8 | size u32 | value

export function writeSession(writer: ByteWriter, { request, answer }: Session): void {
  const { outcome, value } = answer;
  writer.u64(request);
  writer.u8(outcome === 'ok' ? 1 : 2);
  writer.u8(value === null ? 0 : 1);
  writer.u32(value?.length ?? 0);
  writer.raw(value ?? EMPTY_BYTES);
}

/** Decodes the output of `writeSession`. @throws FERRIS_CORRUPTION */
export function readSession(reader: ByteReader): Session {
  const request = reader.u64();
  const outcome = reader.u8() === 1 ? 'ok' : 'failed';
  const hasValue = reader.u8() === 1;
  const value = reader.raw(reader.u32()).slice();
  return { request, answer: { outcome, value: hasValue ? value : null } };
}
