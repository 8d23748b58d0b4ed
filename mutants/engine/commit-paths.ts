// Mutants of commit proxies, log servers and feeding by followers (PROTOCOL.md, rules 27 to 35).
// Random runs rarely need the fence or a feeder's check for trimmed versions, so unit tests cover
// those two (batches.test.ts).

import { bug } from './database.ts';
import type { Mutant } from './mutant.ts';

export const PATH_MUTANTS: readonly Mutant[] = [
  bug('a lagging follower feeds', 'a storage server moves back and applies commits twice', [
    'coordinator/feeds.ts',
    'if (state.version <= after) continue;',
    'if (state.version === after) continue;',
  ]),
  bug('no conflicts within a batch', 'two commits of one batch both update what they read', [
    'coordinator/state.ts',
    'written.versionOf(key) > readVersion)',
    'written.versionOf(key) > readVersion && written.versionOf(key) < version)',
  ]),
  bug('a proxy reports a failure as a conflict', 'the batch may still commit', [
    'proxy/commit-proxy.ts',
    'for (const request of requests) this.#refuse(request, reason);',
    "for (const { from, request } of requests) this.#outbox.send(from, { type: 'decided', request, decision: { ...committedAt(0, 0), outcome: 'conflict' } });",
  ]),
  bug('a proxy issues read versions itself', 'a reader misses an acknowledged commit', [
    'proxy/commit-proxy.ts',
    "{ type: 'begun', request, ...readPoint }",
    "{ type: 'begun', request, ...readPoint, version: this.#basis }",
  ]),
  bug('a batch is acknowledged before its sync', 'a power failure loses committed values', [
    'log-server/log-server.ts',
    'this.#writer.durableBytes >= this.#writer.size',
    'true',
  ]),
  bug('a failed store is ignored', 'the log names a batch that no log server has', [
    'proxy/commit-proxy.ts',
    "if (response?.type !== 'stored') {",
    'if (false) {',
  ]),
  bug('batch IDs restart', 'a storage server fetches the values of an older batch', [
    'proxy/commit-proxy.ts',
    'this.#epoch = decision?.version;',
    'this.#epoch = this.#environment.id;',
  ]),
  bug('deletion ignores the tail', 'a batch is deleted before every replica has it', [
    'coordinator/assignments.ts',
    'this.#sealed = tail.sealed;',
    'this.#sealed = tail.trimmed;',
  ]),
  bug('a log server forgets its files', 'a restart loses committed values', [
    'storage/storage-server.ts',
    'this.#logServer.recover();',
    'this.#logServer.recover(); this.#logServer.deleteBefore(Infinity);',
  ]),
  bug('aborted commits are fetched', 'their writes become visible', [
    'storage/batch-fetcher.ts',
    '({ version, ...stored })',
    '({ version, ...stored, skipped: [] })',
  ]),
  bug('only copied keys are fetched', 'a replica misses the writes that overtake its pages', [
    'storage/log-feed.ts',
    'replicas.listedSpans',
    'replicas.writableSpans',
  ]),
  bug('a snapshot omits the log servers', 'a restored coordinator feeds versions without writes', [
    'coordinator/snapshot.ts',
    'new Map(ending?.stored)',
    'new Map()',
  ]),
].map((mutant) => ({ ...mutant, scenario: 'database-batches' }));
