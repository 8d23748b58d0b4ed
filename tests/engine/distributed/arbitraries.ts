// fast-check generators for every message and log record of the distributed database.

import * as fc from 'fast-check';
import type { DatabaseMessage } from '../../../engine/distributed/messages.ts';
import { COMMIT_PATHS, encodeRecord, type LogRecord } from '../../../engine/distributed/records.ts';

export const number = fc.oneof(fc.nat(1000), fc.maxSafeNat());
const u32 = fc.nat(0xffffffff);
export const node = fc.integer({ min: 1, max: 0xffff });
const bytes = fc.uint8Array({ maxLength: 30 });
const end = fc.option(bytes, { nil: undefined });
const flag = fc.boolean();
const form = fc.constantFrom('value', 'expiring', 'stored');
const of = <T extends string, F extends Record<string, fc.Arbitrary<unknown>>>(
  type: T,
  fields: F,
) => fc.record({ type: fc.constant(type), ...fields });

const u16 = fc.nat(0xffff);
const few = <T>(item: fc.Arbitrary<T>) => fc.array(item, { maxLength: 3 });
const maybe = <T>(item: fc.Arbitrary<T>) => fc.option(item, { nil: undefined });
const commit = {
  session: number,
  request: number,
  readVersion: number,
  reads: bytes,
  touched: bytes,
  stamps: few(u32),
  openEnded: few(u32),
  writes: bytes,
};
const id = fc.record({ epoch: number, number });
const storedBatch = { id, basis: number, logServers: few(node), sizeBytes: u32 };
const batchOutcome = { timeMs: number, skipped: few(u16) };

export const RECORDS = [
  of('open', {}),
  of('time', {}),
  of('commit', commit),
  of('path', { path: fc.constantFrom(...COMMIT_PATHS) }),
  of('retain', {
    basedOn: number,
    log: u32,
    retention: maybe(fc.record({ bytesMax: number, ageMsMax: number })),
  }),
  of('batch', { commits: few(fc.record(commit)), stored: maybe(fc.record(storedBatch)) }),
  of('floor', { version: number, idleMs: number }),
  of('trim', { version: number }),
  of('enlist', { node, nonce: number }),
  of('found', { servers: fc.array(number, { maxLength: 5 }) }),
  of('join', { start: bytes, basedOn: number, server: number, replaces: number }),
  of('serve', { start: bytes, server: number, joined: number }),
  of('leave', { start: bytes, basedOn: number, server: number }),
  of('split', { at: bytes, basedOn: number }),
  of('merge', { at: bytes, leftBasedOn: number, rightBasedOn: number }),
  of('drain', { server: number, isWanted: flag }),
];
export const record = fc.oneof(...(RECORDS as unknown as fc.Arbitrary<LogRecord>[]));

const request = number;
const moment = { version: number, timeMs: number };
const role = fc.record({
  server: number,
  role: fc.constantFrom('founds', 'joins', 'serves', 'leaves', 'splits', 'merges'),
  start: bytes,
  end,
});
const writes = fc.record({
  batch: fc.uint8Array({ minLength: 1, maxLength: 30 }),
  openEnded: fc.array(u32, { maxLength: 2 }),
});
const entry = {
  version: number,
  servers: fc.array(number, { maxLength: 3 }),
  roles: fc.array(role, { maxLength: 2 }),
  writes: fc.option(writes, { nil: undefined }),
};
const feedEntry = { ...entry, stored: maybe(fc.record({ ...storedBatch, ...batchOutcome })) };
const decision = fc.record({
  outcome: fc.constantFrom('done', 'no effect', 'conflict', 'too old', 'session expired'),
  version: number,
  key: bytes,
});
const load = fc.record({
  start: bytes,
  bytes: number,
  middle: end,
  perSecond: u32,
  busyMiddle: end,
});

export const MESSAGES = [
  of('begin', { request }),
  of('coordinate', { request, nodes: fc.array(node, { maxLength: 9 }) }),
  of('begun', { request, ...moment }),
  of('locate', { request, key: end, before: flag }),
  of('located', {
    request,
    start: bytes,
    end,
    changed: number,
    places: fc.array(fc.record({ server: number, node, serves: flag }), { maxLength: 3 }),
  }),
  of('read', { request, ...moment, start: bytes, end, reverse: flag, limit: u32, form }),
  of('page', {
    request,
    outcome: fc.constantFrom('ok', 'too old', 'moved'),
    more: flag,
    entries: bytes,
  }),
  of('watch', { request, ...moment, key: bytes, seen: end }),
  of('watch writes', { request, ...moment, start: bytes, end }),
  of('watch range', { request, ...moment, start: bytes, end }),
  of('watching', { request }),
  of('unwatch', { request }),
  of('hold', { request, ...moment, hold: u32, isWanted: flag }),
  of('held', {
    request,
    lapseMs: u32,
    parts: fc.array(fc.record({ start: bytes, end }), { maxLength: 3 }),
  }),
  of('changed', { request, outcome: fc.constantFrom('changed', 'moved') }),
  of('propose', { request, record: record.map(encodeRecord) }),
  of('decided', { request, decision }),
  of('pull', {
    request,
    server: number,
    after: number,
    durable: number,
    loads: fc.option(fc.array(load, { maxLength: 2 }), { nil: undefined }),
  }),
  of('versions', {
    request,
    after: number,
    upTo: number,
    timeMs: number,
    entries: few(fc.record(entry)),
  }),
  of('trimmed', { request, version: number, isMissed: flag }),
  of('refused', {
    request,
    reason: fc.constantFrom('not leader', 'busy', 'starting', 'unreadable'),
    leader: fc.nat(0xffff),
  }),
  of('probe', { request }),
  of('probe', { request, retainsChanges: fc.constant(true) }),
  of('assigned', {
    request,
    term: number,
    version: number,
    sealed: number,
    feeder: node,
    proxies: few(node),
    logServers: few(node),
  }),
  of('follow', { request, server: number, after: number, term: number }),
  of('feed', {
    request,
    after: number,
    upTo: number,
    timeMs: number,
    entries: few(fc.record(feedEntry)),
  }),
  of('receiving', { request, server: number }),
  of('use proxy', { request, node }),
  of('batch decided', { request, version: number, skipped: few(fc.tuple(u16, maybe(decision))) }),
  of('store', { request, basis: number, id, contents: bytes }),
  of('stored', { request }),
  of('fetch', {
    request,
    batches: few(
      fc.record(
        { id, version: number, ...batchOutcome, isLogged: fc.constant(true) },
        { requiredKeys: ['id', 'version', 'timeMs', 'skipped'] },
      ),
    ),
    spansId: number,
    spans: maybe(few(fc.record({ start: bytes, end }))),
  }),
  of('fetched', { request, writes: few(maybe(writes)) }),
  of('inspect', { request }),
  of('measure', { request }),
  of('view', { request, text: fc.string({ maxLength: 20, unit: 'grapheme' }) }),
];
export const message = fc.oneof(...(MESSAGES as unknown as fc.Arbitrary<DatabaseMessage>[]));
