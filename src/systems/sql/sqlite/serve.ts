// The worker side of `Results` (replay.ts).

import { serveCalls } from '../../../kit/page/worker-calls.ts';
import { Machine } from './machine.ts';

export function serveSqlite<A, E>(
  execute: (machine: Machine, actions: readonly A[]) => E[][],
): void {
  let started: Promise<Machine> | undefined;
  serveCalls({
    async execute(actions: readonly A[]) {
      started ??= Machine.start().catch(() => {
        throw new Error('SQLite could not be loaded. Check your connection and try again.');
      });
      return execute(await started, actions);
    },
  });
}
