// Mutants that the scenarios of engine/sim/database/read-scenarios.ts must catch.

import type { Mutant } from './mutant.ts';

function slow(name: string, why: string, file: string, find: string, replace: string): Mutant {
  const edits = [{ file: `engine/distributed/${file}`, find, replace }];
  return { name, why, scenario: 'database-slow-reads', edits };
}

export const READ_MUTANTS: readonly Mutant[] = [
  {
    name: 'a read ignores progress',
    why: 'a page that takes longer than the timeout is requested from every replica',
    scenario: 'database-slow-reads',
    edits: [
      {
        file: 'engine/distributed/client/replicas.ts',
        find: 'progressed: () => transfers.notePart(transfer),',
        replace: 'progressed: () => calls.retryAt(request, Infinity),',
      },
      {
        file: 'engine/distributed/client/replicas.ts',
        find: 'const transfer = transfers.add(node, request);',
        replace:
          'const transfer = transfers.add(node, request); calls.later(nowTicks, check, timeoutTicks);',
      },
    ],
  },
  slow(
    'a page that is arriving is requested again',
    'after one early timeout, the other replicas send the page as well',
    'client/page-attempts.ts',
    'if (!this.#transfers.some((transfer) => transfers.isArriving(transfer))) run();',
    'if (transfers !== undefined) run();',
  ),
  slow(
    'the read timeout does not adapt',
    'every page is sent twice if a fragment takes longer than the timeout',
    'client/transfers.ts',
    'this.areLarge ? 2 * this.#longestGap.ticks : 0;',
    '0;',
  ),
  slow(
    'earlier pages are not progress',
    'concurrent reads of small values time out behind each other, and are all sent again',
    'client/transfers.ts',
    'other.aheadBytes += sizeBytes;',
    '',
  ),
  slow(
    'a queued read expires behind reads that progress',
    'a large batch of gets fails on a slow link',
    'client/database-client.ts',
    'if (this.transfers.areProgressing) this.read(',
    'if (false) this.read(',
  ),
  slow(
    'reads do not back off',
    'a replica that resumes sends one page dozens of times',
    'client/page-attempts.ts',
    '(this.#mayBeLarge && !isDue(turns))',
    'false',
  ),
  slow(
    'the deadline of a read ignores progress',
    'a read fails instead of failing over when its replica is cut off late in a page',
    'client/page-attempts.ts',
    'this.#startTicks, ...extensions, ',
    'this.#startTicks, ',
  ),
  slow(
    'a read that has made progress never times out',
    'a read waits forever for a replica that is cut off in the middle of a page',
    'client/transfers.ts',
    'if (isLost) return 0;',
    'if (isLost) return 0; if (progressAtTicks > 0) return Infinity;',
  ),
  slow(
    'a probe reads a value',
    'the avoided replicas send a large value too',
    'client/replicas.ts',
    '{ ...read, limit: 0 }',
    '{ ...read, limit: 1 }',
  ),
  slow(
    'a queued read is not acknowledged',
    'a read fails while its replicas are still receiving a large commit',
    'storage/reads.ts',
    'read.isAcknowledged = true;',
    'continue;',
  ),
  slow(
    'an acknowledged read is sent again',
    'a replica that has caught up responds to every copy of the request',
    'client/page-attempts.ts',
    'this.#isQueuedAt(node) || ',
    '',
  ),
  slow(
    'the renewal of a hold waits for a page',
    'the hold lapses on every server while one of them is sending',
    'client/held-version.ts',
    'sending.add(node);',
    '',
  ),
  slow(
    'the renewal of a range watch waits for a page',
    'the watch lapses during its own subscription’s read, which then repeats forever',
    'client/range-watch.ts',
    'progressed: () => calls.retryAt(request, renewAtTicks),',
    '',
  ),
  slow(
    'a watch sends a large value with each renewal',
    'an idle watch saturates a slow link',
    'client/database-client.ts',
    'seen.length >= LARGE_VALUE_BYTES',
    'false',
  ),
  {
    name: 'verify compares a replica that is still being copied',
    why: 'a move makes verify fail on a healthy cluster',
    scenario: 'database-verify',
    edits: [
      {
        file: 'engine/distributed/client/compare-replicas.ts',
        find: '.filter(({ serves }) => serves)',
        replace: '',
      },
    ],
  },
  {
    name: 'verify takes an unread replica for an empty one',
    why: 'a server that is down is reported as different',
    scenario: 'database-verify',
    edits: [
      {
        file: 'engine/distributed/client/compare-replicas.ts',
        find: 'cursors = cursors.filter(({ skipReason }) => skipReason === undefined);',
        replace: '',
      },
    ],
  },
  slow(
    'a range copy ignores the bandwidth',
    'the new replica buffers writes for as long as a large page takes',
    'storage/replica-fetcher.ts',
    'limit: this.#limit }',
    'limit: NO_LIMIT }',
  ),
];
