// Recovers a log in two of the engine's modes, after a power cut has lost one unsynced sector.

import { MemoryFiles, type RecoveryMode, Store } from '../../../kit/engine.ts';
import { recorded } from '../../../kit/recorded.ts';
import { logBytesOf, withLog } from '../../../systems/store/what-if.ts';
import { readText, toBatch } from '../../../systems/store/world.ts';

const SECTOR_BYTES = 512;
/** Each record is a little over two sectors long, so this sector is inside the second record. */
const LOST_SECTOR = 3;

export const PAYMENTS = [
  { name: 'open account', amount: 0, sync: 'full' },
  { name: 'deposit', amount: 100, sync: 'normal' },
  { name: 'withdrawal', amount: -80, sync: 'normal' },
] as const;

function recover(recovery: RecoveryMode) {
  const files = new MemoryFiles();
  const store = Store.open({ files, seed: 1 });
  for (const { name, amount, sync } of PAYMENTS)
    store.write(toBatch([[name, String(amount).padEnd(2 * SECTOR_BYTES)]]), sync);
  const log = logBytesOf(files, store);
  log.fill(0, LOST_SECTOR * SECTOR_BYTES, (LOST_SECTOR + 1) * SECTOR_BYTES);
  const restarted = Store.open({ files: withLog(files, store, log), seed: 1, recovery });
  const amounts = PAYMENTS.map(({ name }) => readText(restarted, name));
  return {
    recovery,
    replayed: amounts.map((amount) => amount !== null),
    balance: amounts.reduce((sum, amount) => sum + Number(amount), 0),
  };
}

export const RUNS = recorded('what-if/recovery', () => [
  recover('skip-corrupt'),
  recover('tolerate-torn-tail'),
]);
