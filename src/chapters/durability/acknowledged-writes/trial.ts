// The trial of the sync modes. It compares each response with the state of the disk, and each
// recovered store with the store's model. No guarantee holds once the disk has lied.

import type { Random } from '../../../kit/engine.ts';
import type { Run } from '../../../kit/play/history.ts';
import type { Failure, Finding, Trial } from '../../../kit/play/trial.ts';
import { capitalize } from '../../../kit/text/format.ts';
import { longestPrefix } from '../../../systems/store/expected.ts';
import type { StoreState, WriteState } from '../../../systems/store/projections/store.ts';
import { SURVIVALS } from '../../../systems/store/world.ts';
import { clientWrites, type OrdersState, projectOrders, recordOf } from './projection.ts';
import { acknowledgedWrites, SYNCS } from './scenario.ts';
import { namesOf, partsOf } from './story.ts';
import {
  type OrdersAction,
  type OrdersEvent,
  type OrdersWorld,
  SYNC_EVERY_BYTES,
} from './world.ts';

type Description = Omit<Finding, 'cursor'>;

const CRASH: readonly OrdersAction[] = [{ do: 'cut' }, { do: 'restart', survive: 'nothing' }];
const writes = (sync: 'full' | 'normal', length: number): OrdersAction[] =>
  Array.from({ length }, () => ({ do: 'write', sync }));
const LIKELY: readonly (readonly OrdersAction[])[] = [
  [...writes('full', 2), ...CRASH],
  [...writes('normal', 4), ...CRASH],
  [{ do: 'write', sync: 'full', isGroup: true }, ...CRASH],
  [{ do: 'fail-sync' }, ...writes('full', 2), ...CRASH],
];

export const trial: Trial<OrdersWorld, OrdersAction, OrdersState, OrdersEvent> = {
  scenario: acknowledgedWrites,
  editable: { path: 'engine/lsm/logs.ts', symbol: 'Logs.append' },
  experiments: [
    { label: 'Acknowledge without a sync', mutant: 'a write counts as durable without a sync' },
  ],
  checks:
    'on an honest disk, every order gets a response, each mode syncs in time, and recovery keeps a prefix with every durable order (change streams and overlapping syncs are not tested)',
  candidate: (attempt, random) => ({
    seed: acknowledgedWrites.seed + attempt,
    actions: LIKELY[attempt] ?? [...randomSession(random), ...randomSession(random)],
  }),
  check,
};

/** Returns a few writes and a crash, which may interrupt the last write. */
function randomSession(random: Random): OrdersAction[] {
  const actions = Array.from({ length: random.between(1, 3) }, (): OrdersAction[] => [
    ...(random.chance(1, 8) ? [{ do: 'fail-sync' } as const] : []),
    { do: 'write', sync: random.pick(SYNCS) },
  ]);
  return [
    ...actions.flat(),
    random.chance(1, 2) ? { do: 'cut' } : { do: 'cut', after: random.between(1, 12) },
    { do: 'restart', survive: random.pick(SURVIVALS) },
  ];
}

function check({
  entries,
  spans,
  history,
  error,
}: Run<OrdersAction, OrdersEvent>): Failure | undefined {
  let state = acknowledgedWrites.initial;
  let broken: Finding | undefined;
  const context: Finding[] = [];
  let hasDiskFailed = false;
  /** The orders that a store must recover, because their mode required a sync by now. */
  const owed = new Set<number>();
  for (const entry of entries) {
    const { event, index } = entry;
    const before = state.store;
    state = projectOrders(state, entry);
    if (state.lies) break;
    const { store } = state;
    const cursor = index + 1;
    if (event.type === 'disk.error' || event.type === 'power.cut')
      hasDiskFailed = event.type === 'disk.error';
    if (event.type === 'store.write.acknowledge') {
      const late = lateWrites(store);
      for (const { id } of late) owed.add(id);
      if (late.length > 0) broken ??= { cursor, ...describeLateSync(store, late) };
    }
    let harm: Description | undefined;
    if (event.type === 'store.open.end') harm = checkRecovery(before, store, owed);
    else if (event.type === 'client.refused' && !hasDiskFailed)
      harm = { sentence: `The disk is healthy, but the store fails with ${event.code}.` };
    else if (!error && endsWrite(cursor)) harm = checkResponse(store);
    if (harm) return { broken: broken ?? { cursor, ...harm }, harm: { cursor, ...harm }, context };
    const step = describeEvent(event, store);
    if (step && cursor !== broken?.cursor) context.push({ cursor, ...step });
  }
  const end = broken?.cursor ?? 0;
  return broken && { broken, context: context.filter(({ cursor }) => cursor < end) };

  /** Reports whether a write action ends at the cursor, and no power cut interrupted it. */
  function endsWrite(cursor: number): boolean {
    const index = spans.findIndex(({ end }) => end === cursor);
    const next = history.actions[index + 1];
    return history.actions[index]?.do === 'write' && !(next?.do === 'cut' && next.after);
  }
}

/** Describes an event of a replay as the figure draws it, without assuming a correct engine. */
function describeEvent({ type }: OrdersEvent, store: StoreState): Description | undefined {
  const write = store.writes.at(-1) as WriteState;
  const order = namesOf([write]);
  const focus = partsOf([write]);
  switch (type) {
    case 'client.write':
      return { sentence: `A client sends ${order} with sync ${write.sync}.`, focus };
    case 'store.write.acknowledge': {
      const place = recordOf(write, store) === 'durable' ? 'on disk' : 'not on disk';
      return { sentence: `The store acknowledges ${order}, which is ${place}.`, focus };
    }
    case 'disk.error':
      return { sentence: 'The sync fails with a disk error.', focus: ['disk'] };
    case 'power.cut':
      return { sentence: 'A power cut erases the server’s memory.', focus: ['memory'] };
    case 'store.open.end':
      return { sentence: 'The store restarts, and recovers from its log.', focus: ['disk'] };
    default:
      return undefined;
  }
}

/** Returns the orders that the latest acknowledgment required to be on disk, but that are not. */
function lateWrites(store: StoreState): WriteState[] {
  const last = store.writes.at(-1) as WriteState;
  const unsynced = clientWrites(store).filter(
    (write) => !write.fate && recordOf(write, store) !== 'durable',
  );
  const unsyncedBytes = store.logs
    .flatMap(({ records }) => records)
    .filter(({ write }) => unsynced.some(({ id }) => id === write))
    .reduce((sum, { size }) => sum + size, 0);
  const isDue = last.sync === 'normal' && unsyncedBytes >= SYNC_EVERY_BYTES;
  return last.promised || last.sync === 'full' || isDue ? unsynced : [];
}

function describeLateSync(store: StoreState, late: readonly WriteState[]): Description {
  const { id, sync, promised } = store.writes.at(-1) as WriteState;
  const sentence =
    promised || sync === 'full'
      ? `The store acknowledges order ${id} as durable, but its record is not on disk yet.`
      : `With sync normal, the store must sync every ${SYNC_EVERY_BYTES} bytes, but ${namesOf(late)} are still only in memory.`;
  return { sentence, focus: partsOf(late) };
}

function checkResponse({ writes }: StoreState): Description | undefined {
  const last = writes.at(-1) as WriteState;
  if (['acknowledged', 'refused', 'cut short'].includes(last.stage)) return undefined;
  const sentence = `Order ${last.id} is never acknowledged, so its client waits forever.`;
  return { sentence, focus: partsOf([last]) };
}

function checkRecovery(
  before: StoreState,
  after: StoreState,
  owed: ReadonlySet<number>,
): Description | undefined {
  const submitted = before.writes.filter(({ fate }) => fate !== 'lost');
  const recovered = new Map(after.memtable.map(({ key, value }) => [key, value]));
  const kept = longestPrefix(
    submitted.flatMap(({ operations }) => operations),
    recovered,
  );
  if (kept === undefined)
    return { sentence: 'After the restart, the store’s orders are not a prefix of those written.' };
  const lost = submitted
    .slice(kept)
    .filter(({ id, promised }) => id > 0 && (promised || owed.has(id)));
  if (lost.length === 0) return undefined;
  const [were, are] = lost.length === 1 ? ['was', 'is'] : ['were', 'are'];
  const sentence = `${capitalize(namesOf(lost))} ${were} acknowledged and should have been on disk, but ${are} gone after the restart.`;
  return { sentence, focus: partsOf(lost) };
}
