// Tests the lock manager on small cases, and against a model on random operations.

import { expect, test } from 'vitest';
import { Random } from '../../../../engine/base/random.ts';
import { findDeadlock } from '../../../../engine/teaching/locks/deadlock.ts';
import { type Lock, LockManager } from '../../../../engine/teaching/locks/lock-manager.ts';
import { searchDeadlocks } from '../../../../engine/teaching/locks/schedule.ts';
import { sampleSize } from '../../../support/tiers.ts';

const shared = (transaction: number, row = 'a'): Lock => ({ transaction, row, mode: 'shared' });
const exclusive = (transaction: number, row = 'a'): Lock => ({
  transaction,
  row,
  mode: 'exclusive',
});

function after(...requests: Lock[]): LockManager {
  const locks = new LockManager();
  for (const request of requests) locks.acquire(request);
  return locks;
}

test('a reader queues behind a waiting writer, and adjacent readers are granted together', () => {
  const locks = after(shared(1), exclusive(2), shared(3), shared(4));
  expect(Object.fromEntries(locks.waitForGraph())).toEqual({ 2: [1], 3: [2], 4: [2] });
  expect(locks.release(1)).toEqual([exclusive(2)]);
  expect(locks.release(2)).toEqual([shared(3), shared(4)]);
});

test('an upgrade overtakes a waiting writer', () => {
  const locks = after(shared(1), shared(2), exclusive(3), exclusive(1));
  expect(findDeadlock(locks.waitForGraph())).toBeUndefined();
  expect(locks.release(2)).toEqual([exclusive(1)]);
});

test('two upgrades deadlock, and the victim is the youngest on the cycle', () => {
  const locks = after(shared(1), shared(2), exclusive(9), exclusive(1), exclusive(2));
  expect(findDeadlock(locks.waitForGraph())?.victim).toBe(2);
});

test('a cycle can pass through a queue', () => {
  const locks = after(shared(1), exclusive(3, 'b'), exclusive(2), shared(3), shared(1, 'b'));
  expect(findDeadlock(locks.waitForGraph())?.cycle.toSorted()).toEqual([1, 2, 3]);
});

test('the search counts every interleaving', () => {
  const program = (...rows: string[]) => rows.map((row) => exclusive(0, row));
  // Two independent transactions of three steps interleave in (6 choose 3) ways.
  expect(searchDeadlocks([program('a', 'b'), program('c', 'd')]).interleavings).toBe(20);
  expect(searchDeadlocks([program('a', 'b'), program('a', 'b')]).deadlocks).toBe(0);
  expect(searchDeadlocks([program('a', 'b'), program('b', 'a')])).toMatchObject({
    deadlocks: 4,
    shortest: [0, 1, 0, 1],
  });
});

/** One list of requests for all rows. It has no wait-for graph. */
class Model {
  held: Lock[] = [];
  waiting: Lock[] = [];

  acquire(request: Lock): void {
    const own = this.held.find((lock) => isSameLock(lock, request));
    if (own && (own.mode === 'exclusive' || request.mode === 'shared')) return;
    this.waiting = own ? [request, ...this.waiting] : [...this.waiting, request];
    this.#grant();
  }

  release(transaction: number): void {
    this.held = this.held.filter((lock) => lock.transaction !== transaction);
    this.waiting = this.waiting.filter((lock) => lock.transaction !== transaction);
    this.#grant();
  }

  isWaiting(transaction: number): boolean {
    return this.waiting.some((lock) => lock.transaction === transaction);
  }

  /** Returns the transactions that still wait after every other one has ended. */
  stuck(): number[] {
    const copy = Object.assign(new Model(), this);
    for (;;) {
      const running = copy.held.find(({ transaction }) => !copy.isWaiting(transaction));
      if (!running) return copy.waiting.map(({ transaction }) => transaction);
      copy.release(running.transaction);
    }
  }

  #grant(): void {
    const next = this.waiting.find(
      (request) =>
        this.waiting.find(({ row }) => row === request.row) === request &&
        this.held
          .filter(
            ({ row, transaction }) => row === request.row && transaction !== request.transaction,
          )
          .every(({ mode }) => mode === 'shared' && request.mode === 'shared'),
    );
    if (!next) return;
    this.held = [...this.held.filter((lock) => !isSameLock(lock, next)), next];
    this.waiting = this.waiting.filter((request) => request !== next);
    this.#grant();
  }
}

const isSameLock = (a: Lock, b: Lock) => a.row === b.row && a.transaction === b.transaction;
const listed = (locks: Lock[]) => locks.map((lock) => Object.values(lock).join()).toSorted();

test('matches the model, and reports a deadlock exactly when some wait can never end', () => {
  let deadlocks = 0;
  for (let seed = 1; seed <= sampleSize(50, 2000); seed++) {
    const random = new Random(seed);
    const locks = new LockManager();
    const model = new Model();
    for (let operation = 0; operation < 100; operation++) {
      const transaction = random.below(5);
      if (random.below(5) === 0) {
        for (const system of [locks, model]) system.release(transaction);
      } else if (!model.isWaiting(transaction)) {
        const request = random.pick([shared, exclusive])(transaction, random.pick(['a', 'b', 'c']));
        model.acquire(request);
        expect(locks.acquire(request)).toBe(model.isWaiting(transaction) ? 'waiting' : 'granted');
      }
      expect(listed(locks.held), `seed ${seed}`).toEqual(listed(model.held));
      expect(listed(locks.waiting), `seed ${seed}`).toEqual(listed(model.waiting));
      const deadlock = findDeadlock(locks.waitForGraph());
      expect(deadlock !== undefined, `seed ${seed}`).toBe(model.stuck().length > 0);
      if (deadlock === undefined) continue;
      expect(model.stuck()).toEqual(expect.arrayContaining([...deadlock.cycle]));
      deadlocks++;
    }
  }
  expect(deadlocks).toBeGreaterThan(100);
});
