// The default live cluster: three clients transfer money between eight accounts, which are stored
// in four ranges on four storage servers.
//
// Network latencies are those of servers in different cities. They are long relative to the
// election timeout, so one playback speed shows both a single message and a whole failover.

import { FIRST_CLIENT, FIRST_STORAGE, type Random } from '../../../kit/engine.ts';
import { ms } from '../../../kit/text/time.ts';
import type { Transfer, TransferOrder } from '../../../systems/database/transfers.ts';
import type { DatabaseWorld } from '../../../systems/database/world.ts';
import type { LiveSetup } from './setup.ts';

const ACCOUNTS = 8;
const RANGES = 4;
const SERVERS = 4;
const CLIENTS = 3;
/** A client waits this long between transfers, so that the outcome can be read. */
const THINK_TICKS = ms(40);
/** One in this many transfers may use an account of another open transfer, and conflict. */
const OVERLAP_EVERY = 12;

export const SANDBOX: LiveSetup = {
  id: 'live',
  seed: 7,
  options: {
    storage: SERVERS + 2,
    clients: CLIENTS,
    network: { latency: [[1, ms(18), ms(24)]] },
    disk: { latency: [[1, ms(2), ms(4)]] },
    coordinator: {
      balances: false, // automatic balancing would undo the reader's moves
      silentTicks: ms(1_000),
      dutyTicks: ms(150),
      windowTicks: ms(2_000),
      // Small limits keep the log, and therefore memory, small.
      snapshotBytesMin: 0,
      snapshotEntries: 200,
      tailBytesMax: 256 << 10,
      raft: { keptEntriesMax: 200 },
    },
    // A small memtable is flushed often enough to watch.
    server: {
      windowTicks: ms(2_000),
      store: { memtableBytes: 2048, tableBytes: 2048, blockBytes: 512, level0Tables: 3 },
    },
    stages: { spread },
  },
  spares: [FIRST_STORAGE + SERVERS, FIRST_STORAGE + SERVERS + 1],
  opening: [
    { do: 'run', ticks: ms(1_000) },
    {
      do: 'command',
      node: FIRST_CLIENT,
      command: { run: 'open', accounts: ACCOUNTS, amount: 100 },
      forTicks: ms(500),
    },
    { do: 'stage', stage: 'spread' },
  ],
  workload: { everyTicks: ms(10), next: nextTransfer },
  warmTicks: ms(4_475), // ends with one committed and one pending transfer in flight
  ticksPerMs: 60,
  sampleTicks: ms(35),
};

/** The home page has no chart to fill, so its cluster opens at an earlier instant of the same kind. */
export const HOME_SANDBOX: LiveSetup = { ...SANDBOX, warmTicks: ms(616), hasFixedRanges: true };

/** Splits the accounts into ranges, and leaves each server without a different one of them. */
function spread(world: DatabaseWorld): void {
  const servers = world.nodes.storage.slice(0, SERVERS);
  const keyOf = (range: number): string => `account/000${(range * ACCOUNTS) / RANGES}`;
  const administer = (command: object): void => {
    world.act({ do: 'command', node: FIRST_CLIENT, command });
    world.run(ms(200));
  };
  for (let range = 1; range < RANGES; range++) administer({ admin: 'split', at: keyOf(range) });
  for (let range = 0; range < RANGES; range++) {
    const key = keyOf(range);
    const from = servers[SERVERS - 1 - range];
    const to = servers.find((node) => !world.serversOf(key).includes(node));
    if (to !== from) administer({ admin: 'move', key, from, to });
  }
  world.run(ms(400));
}

/** Each client runs one transfer at a time, so an outage cannot build an unbounded backlog. */
function nextTransfer(
  latest: readonly Transfer[],
  random: Random,
  nowTicks: number,
): TransferOrder | undefined {
  const isBusy = ({ endedAtTicks = nowTicks }: Transfer): boolean =>
    nowTicks < endedAtTicks + THINK_TICKS;
  const busy = latest.filter(isBusy);
  const clients = Array.from({ length: CLIENTS }, (_, i) => FIRST_CLIENT + i);
  const client = clients.find((id) => !busy.some((transfer) => transfer.client === id));
  // Staggered starts keep the clients from moving in lockstep.
  const isTooSoon = latest.some(({ beganAtTicks }) => nowTicks < beganAtTicks + ms(100));
  if (client === undefined || isTooSoon) return undefined;
  const taken = random.below(OVERLAP_EVERY) === 0 ? [] : busy.flatMap(({ from, to }) => [from, to]);
  const free = Array.from({ length: ACCOUNTS }, (_, i) => i).filter((i) => !taken.includes(i));
  const [from = 0] = free.splice(random.below(free.length), 1);
  const [to = 0] = free.splice(random.below(free.length), 1);
  return { client, from, to, amount: random.between(1, 9) };
}
