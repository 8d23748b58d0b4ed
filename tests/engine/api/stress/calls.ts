// The calls that a database, a snapshot and a transaction share, in the terms of the model.

import type {
  BatchOperation,
  Database,
  KeyRange,
  Reader,
  SyncReader,
  SyncTransaction,
  WriteOptions,
} from '../../../../engine/index.ts';
import { bytesOf, contains, type Range, type Seen, show, textOf, type Write } from './model.ts';
import { check, type Session } from './session.ts';

export type Entries = (readonly [Uint8Array, Uint8Array])[];

export interface Query extends Range {
  readonly reverse?: boolean;
  readonly limit?: number | undefined;
}

export function encodeRange(query: Query): KeyRange {
  const encode = (field: unknown) => (typeof field === 'string' ? bytesOf(field) : field);
  return Object.fromEntries(Object.entries(query).map(([name, field]) => [name, encode(field)]));
}

export function encodeWrite(write: Write): BatchOperation {
  if (write.type === 'deleteRange') return { type: write.type, ...encodeRange(write.range) };
  const key = bytesOf(write.key);
  if (write.type === 'delete') return { ...write, key };
  if (write.type === 'merge') return { ...write, key, operand: bytesOf(write.operand) };
  return { type: 'put', key, value: bytesOf(write.value), ttlMs: write.ttlMs };
}

export function callWrite(to: Database | SyncTransaction, write: Write, options?: WriteOptions) {
  if (write.type === 'deleteRange') return to.deleteRange(encodeRange(write.range), options);
  const key = bytesOf(write.key);
  if (write.type === 'delete') return to.delete(key, options);
  if (write.type === 'put')
    return to.put(key, bytesOf(write.value), { ...options, ttlMs: write.ttlMs });
  const operand = bytesOf(write.operand);
  if (write.operator === 'own') return to.merge(key, 'own', operand, options);
  return to[write.operator](key, operand, { ...options, unsigned: write.unsigned });
}

/** Makes one write, or a batch of several, and records the outcome. */
export async function commit(
  session: Session,
  writes: Write[],
  step = session.beginWrite(show(writes)),
) {
  const { db, ending } = session;
  const sync = session.inputs.sync();
  try {
    await session.issue(writes, () =>
      writes.length === 1
        ? callWrite(db, writes[0]!, { sync })
        : db.batch(writes.map(encodeWrite), { sync }),
    );
  } catch (error) {
    const isAbandoned = !ending && session.ending === 'close' && /FERRIS_CLOSED/.test(`${error}`);
    check(!isAbandoned, 'close must wait for an earlier write');
    session.reject(step, writes, error);
    throw error;
  }
  check(!ending, 'a write after close must fail');
  session.acknowledge(step, writes, sync);
}

export function randomQuery({ random, inputs }: Session): Query {
  const limit = random.pick([undefined, undefined, 0, 1, 3]);
  return { ...(random.chance(1, 4) ? {} : inputs.range()), reverse: random.chance(1, 2), limit };
}

/** Checks the order and bounds of a scan's entries, and returns them with the keys that it skipped. */
export function seenIn({ inputs }: Session, query: Query, entries: Entries): Seen {
  const keys = inputs.keys.filter((key) => contains(query, key));
  const found = entries.map(([key]) => textOf(key));
  const seen: Seen = [];
  let count = 0;
  for (const key of query.reverse ? keys.reverse() : keys) {
    if (count === query.limit) break;
    seen.push([key, key === found[count] ? textOf(entries[count++]![1]) : undefined]);
  }
  check(count === found.length, `a scan of ${show(query)} must not return ${show(found[count])}`);
  return seen;
}

export async function readKeys(reader: Reader<'bytes'>, keys: readonly string[]): Promise<Seen> {
  const values = await reader.getMany(keys.map(bytesOf));
  return keys.map((key, index) => [key, values[index] && textOf(values[index])]);
}

export async function readRange(session: Session, reader: Reader<'bytes'>, query: Query = {}) {
  return seenIn(session, query, await reader.scan(encodeRange(query)).all());
}

export function randomSyncRead(session: Session, reader: SyncReader<'bytes'>): Seen {
  if (session.random.chance(1, 2)) {
    const query = randomQuery(session);
    return seenIn(session, query, [...reader.scanSync(encodeRange(query))]);
  }
  const key = session.random.pick(session.inputs.keys);
  const value = reader.getSync(bytesOf(key));
  return [[key, value && textOf(value)]];
}

export function randomRead(session: Session, reader: Reader<'bytes'> & SyncReader<'bytes'>) {
  const { random, inputs } = session;
  const key = random.pick(inputs.keys);
  const buffer = bytesOf(key);
  const get = async (): Promise<Seen> => {
    const value = await reader.get(buffer);
    return [[key, value && textOf(value)]];
  };
  const seen = random.pick<() => Promise<Seen>>([
    get,
    async () => [[key, (await reader.has(buffer)) ? { not: undefined } : undefined]],
    async () => {
      const number = await reader.getNumber(buffer).catch((error: Error) => {
        if (!/(not|instead of) a counter/.test(error.message)) throw error;
        return error;
      });
      return [[key, number === undefined ? undefined : { not: undefined }]];
    },
    () => readKeys(reader, [key, random.pick(inputs.keys), random.pick(inputs.keys)]),
    () => readRange(session, reader, randomQuery(session)),
    () => scanSlowly(session, reader),
    async () => (session.run.target.kind === 'local' ? randomSyncRead(session, reader) : get()),
  ])();
  buffer.fill(0x61); // the caller may reuse a key's buffer at once
  return seen;
}

/** Pauses in the middle of a loop, and may leave it early. */
async function scanSlowly(session: Session, reader: Reader<'bytes'>): Promise<Seen> {
  const query = { ...randomQuery(session), limit: undefined };
  const limit = session.random.pick([undefined, 2]);
  const entries: Entries = [];
  for await (const entry of reader.scan(encodeRange(query))) {
    if (entries.push(entry) === limit) break;
    if (entries.length === 1) await session.pause();
  }
  return seenIn(session, { ...query, limit }, entries);
}
