// The scratch workload: random puts, deletes, range deletes, atomic operations, expiring values and
// versionstamps, on a few keys that no other workload uses. The oracle checks its reads by
// replaying the log (sim/database/database-oracle.ts).

import { utf8 } from '../../base/bytes.ts';
import { Random } from '../../base/random.ts';
import type { Steps } from '../../distributed/client/steps.ts';
import type { SteppedTransaction } from '../../distributed/client/transaction.ts';
import { successor } from '../../lsm/key-span.ts';
import { Stamped } from '../../txn/versionstamp.ts';

const KEYS = 24;
const keyOf = (index: number) => utf8(`scratch/${String(index).padStart(2, '0')}`);
const ALL = { start: utf8('scratch/'), end: utf8('scratch0') };

export function* scratch(tx: SteppedTransaction, seed: number): Steps<string> {
  const random = new Random(seed);
  const reads = random.chance(2, 3);
  if (reads) yield* scanRandomly(tx, random);
  let isReadable = true;
  for (let i = random.below(5); i > 0; i--) isReadable = writeRandomly(tx, random) && isReadable;
  return reads && isReadable && random.chance(1, 2) ? yield* scanRandomly(tx, random) : 'changed';
}

function* scanRandomly(tx: SteppedTransaction, random: Random): Steps<string> {
  const [from, to] = [random.below(KEYS), random.below(KEYS)].sort((a, b) => a - b);
  const part = { start: keyOf(from as number), end: successor(keyOf(to as number)) };
  const options = { reverse: random.chance(1, 2), limit: random.pick([1, 5, 1000]) };
  const found = yield* tx.scan(random.chance(1, 4) ? ALL : part, options);
  return `${found.length} found`;
}

/** Makes one random write. Returns false if it has a versionstamp, which makes it unreadable. */
function writeRandomly(tx: SteppedTransaction, random: Random): boolean {
  const { writes, state } = tx;
  const key = keyOf(random.below(KEYS));
  const drawn = random.below(12);
  if (drawn < 4) writes.put(key, utf8(`${random.u32()}`.repeat(random.between(1, 8))));
  else if (drawn < 7) writes.merge(key, 'add', Uint8Array.of(1 + random.below(200), 0, 0, 0));
  else if (drawn < 8) writes.delete(key);
  else if (drawn < 9) {
    // No other workload's keys sort after these, so the range can be unbounded.
    if (random.chance(1, 2)) state.writes.openEnded.push(writes.count);
    writes.deleteRange(key, ALL.end);
  } else if (drawn < 11) writes.putExpiring(key, utf8('for a while'), random.between(1, 2_000));
  else {
    const stamped = new Stamped(utf8('scratch/stamp/'), utf8(''));
    writes.put(stamped.bytes, utf8('a versionstamp'));
    const valueBytes = 'a versionstamp'.length;
    const keyAt = writes.size - valueBytes - 1 - stamped.bytes.length;
    const span = { start: stamped.filledWith(0), end: successor(stamped.filledWith(0xff)) };
    state.addStamp(keyAt + stamped.offsetBytes, span);
    return false;
  }
  return true;
}
