// A simulated cluster with shortcuts for tests of its change log.

import { expect } from 'vitest';
import { EMPTY_BYTES, text, utf8 } from '../../../engine/base/bytes.ts';
import { toJsonRequest } from '../../../engine/distributed/client/json-requests.ts';
import type { ClientRequest, ResponseTo } from '../../../engine/distributed/client/requests.ts';
import type { Decision } from '../../../engine/distributed/coordinator/state.ts';
import type { ReadPoint } from '../../../engine/distributed/messages.ts';
import type { CommitPath } from '../../../engine/distributed/records.ts';
import { Batch, readBatch } from '../../../engine/lsm/batch.ts';
import type { LoggedCommit, Position, Retention } from '../../../engine/lsm/change-log.ts';
import type { DatabaseSetup } from '../../../engine/sim/database/database-world.ts';
import { TestCluster } from './test-cluster.ts';

export const AMPLE: Retention = { bytesMax: 1 << 30, ageMsMax: 3_600_000 };
export const ALL = { start: EMPTY_BYTES, end: undefined };
export const TOP_KEY = Uint8Array.of(0xff, 0xff, 0xff);

export class LoggingCluster extends TestCluster {
  #lastId = 0;

  constructor(path: CommitPath = 'direct', setup: DatabaseSetup = {}, seed = 1) {
    super(setup, seed);
    if (path === 'direct') return;
    this.call({ admin: 'path', path });
    this.run(700);
    this.put('warm', 'up');
    this.run(50);
  }

  /** Sends a request, and returns a function that gives its response once there is one. */
  start<R extends ClientRequest>(request: R): () => ResponseTo<R> | undefined {
    const id = ++this.#lastId;
    this.send({ id, ...toJsonRequest(request) });
    return () => this.events('database.answer').find((e) => e.id === id)?.answer as ResponseTo<R>;
  }

  ask<R extends ClientRequest>(request: R): NonNullable<ResponseTo<R>> {
    const response = this.start(request);
    this.until(() => response() !== undefined);
    return response()!;
  }

  /** Returns the oldest position. */
  retain(retention = AMPLE): Position {
    expect(this.call({ admin: 'retain', retention }).outcome).toBe('done');
    return this.status().oldest;
  }

  status() {
    return ok(this.ask({ type: 'change log' }));
  }

  put(key: string, value: string): Decision {
    return this.ask(putOf(key, value)) as Decision;
  }

  begin(): ReadPoint {
    return this.ask({ type: 'begin' }) as ReadPoint;
  }

  changes(after: Position) {
    return this.ask({ type: 'changes', after, waitMs: 0 });
  }

  commitsAfter(after: Position): LoggedCommit[] {
    const { commits, more } = ok(this.changes(after));
    return more
      ? [...commits, ...this.commitsAfter(commits.at(-1)?.position ?? after)]
      : [...commits];
  }

  /** Returns the keys that an application's scan sees. */
  keys(reverse = false, limit = 1000): string[] {
    const readPoint = this.begin();
    const keys: string[] = [];
    for (let rest: object | undefined = { ...ALL, limit }; rest !== undefined;) {
      const span = rest as typeof ALL & { limit: number };
      const page = ok(this.ask({ type: 'read', span, reverse, limit: span.limit, readPoint }));
      readBatch(page.entries, (_kind, key) => void keys.push(key.toHex()));
      rest = page.rest;
    }
    return keys;
  }
}

export function ok<T extends { outcome: string }>(result: T): T & { outcome: 'ok' } {
  expect(result.outcome).toBe('ok');
  return result as T & { outcome: 'ok' };
}

export function commitOf(batch: Batch, more: object = {}) {
  const rest = {
    readVersion: 0,
    stamps: [],
    openEnded: [],
    reads: EMPTY_BYTES,
    touched: EMPTY_BYTES,
  };
  return { type: 'commit', body: { ...rest, writes: batch.bytes, ...more } } as const;
}

export function putOf(key: string, value = '') {
  return commitOf(new Batch().put(utf8(key), utf8(value)));
}

export function keysOf(commits: readonly LoggedCommit[]): string[] {
  const keys: string[] = [];
  for (const { writes } of commits) readBatch(writes, (_kind, key) => void keys.push(text(key)));
  return keys;
}
