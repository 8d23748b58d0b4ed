// Runs a query as if a statement's buffered writes had been applied. The query is a generator of
// requests, so it is enough to stand between it and the driver and to correct each response.

import { compareBytes } from '../../base/bytes.ts';
import {
  type Entry,
  getKeys,
  type SqlRequest,
  type SqlWrite,
  type Steps,
  scanPage,
} from '../requests.ts';
import { keyId } from './pending-writes.ts';

type PointWrite = Exclude<SqlWrite, { kind: 'deleteRange' }>;

/** Runs `steps`, which only read, and makes them see `writes`, which contain no range deletes. */
export function* withOverlay<T>(steps: Steps<T>, writes: readonly SqlWrite[]): Steps<T> {
  const latest = new Map((writes as PointWrite[]).map((write) => [keyId(write.key), write]));
  let step = steps.next();
  while (!step.done) {
    const request = step.value;
    if (request.kind === 'get') step = steps.next(yield* get(request, latest));
    else if (request.kind === 'scan') step = steps.next(yield* scan(request, latest));
    else step = steps.next(yield request);
  }
  return step.value;
}

function* get(
  { source, keys }: Extract<SqlRequest, { kind: 'get' }>,
  writes: Map<string, PointWrite>,
): Steps<(Uint8Array | undefined)[]> {
  const stored = yield* getKeys(source, keys);
  return keys.map((key, i) => {
    const write = writes.get(keyId(key));
    if (write === undefined) return stored[i];
    return write.kind === 'put' ? write.value : undefined;
  });
}

function* scan(
  request: Extract<SqlRequest, { kind: 'scan' }>,
  writes: Map<string, PointWrite>,
): Steps<Entry[]> {
  const { source, start, end, limit, reverse } = request;
  const added: Entry[] = [];
  let deleteCount = 0;
  for (const write of writes.values()) {
    if (compareBytes(write.key, start) < 0 || compareBytes(write.key, end) >= 0) continue;
    if (write.kind === 'put') added.push([write.key, write.value]);
    else deleteCount++;
  }
  const stored = yield* scanPage(source, request, limit + deleteCount, reverse);
  const entries = stored.filter(([key]) => !writes.has(keyId(key))).concat(added);
  entries.sort(([a], [b]) => (reverse ? compareBytes(b, a) : compareBytes(a, b)));
  return entries.slice(0, limit);
}
