// The steps of the acknowledged-writes figure.

import type { Passage, StepDraft, StepDrafts } from '../../../kit/play/steps.ts';
import type { Caption } from '../../../kit/text/caption.ts';
import { DURABLE, LOST, VOLATILE } from '../../../kit/text/concepts.ts';
import { capitalize, listText } from '../../../kit/text/format.ts';
import { code, sentence } from '../../../kit/text/sentence.ts';
import { numbered } from '../../../kit/ui/numbered.ts';
import type { StoreState, WriteState } from '../../../systems/store/projections/store.ts';
import {
  clientWrites,
  isRejected,
  type OrdersState,
  recordOf,
  unsyncedIn,
  writesWithVerdict,
} from './projection.ts';
import { IDLE_MS, type OrdersAction, type OrdersEvent, SYNC_EVERY_BYTES } from './world.ts';

type OrdersPassage = Passage<OrdersAction, OrdersState, OrdersEvent>;

const LISTED_MAX = 4;
/** A step in which something travels (OrderRow.svelte). */
const TRAVEL = { isContinuous: true, motionMs: 2000 };

/** Names a few orders, and abbreviates more. */
export function namesOf(writes: readonly WriteState[]): string {
  const ids = writes.map(({ id }) => id);
  const [first = 0, last = 0] = [ids[0], ids.at(-1)];
  if (ids.length <= (last < 10 ? LISTED_MAX : 2)) return numbered('order', ids);
  return last - first + 1 === ids.length ? `orders ${first} to ${last}` : `${ids.length} orders`;
}

export const partsOf = (writes: readonly WriteState[]) => writes.map(({ id }) => `order-${id}`);

export function narrate(passage: OrdersPassage): StepDrafts {
  const { action, entries } = passage;
  if (action.do === 'write') return written(passage);
  if (action.do === 'restart') return restarted(passage);
  if (action.do === 'cut') return [erased(passage.before)];
  return entries.map((entry) => passage.stepAt(entry, 'disk'));
}

function erased({ store, unstored }: OrdersPassage['before']): StepDraft {
  const unlogged = clientWrites(store).filter(
    (write) => !write.fate && !isRejected(write, store) && recordOf(write, store) === 'sent',
  );
  const exposed = [...unsyncedIn(store), ...unlogged];
  let loss = ', but the disk had confirmed the whole log';
  if (exposed.length > 0) loss = `. The store had not synced ${namesOf(exposed)}`;
  if (unstored?.length) loss = ', and also the lying disk’s cache';
  return {
    name: 'Power cut',
    caption: `The power cut erases the server’s memory${loss}. Turn it on again.`,
    focus: 'memory',
    code: 'power.cut',
  };
}

function written(passage: OrdersPassage): StepDrafts {
  const { store, lies } = passage.after;
  const write = passage.find('client.write') && store.writes.at(-1);
  if (!write)
    return [
      { caption: 'The store is not open, so it accepts no order.', focus: 'disk', code: 'sent' },
    ];
  const order = `order ${write.id}`;
  const appended = passage.find('wal.append');
  const acknowledged = passage.find('store.write.acknowledge');
  const pause = passage.find('client.pause');
  const branch = write.sync === 'normal' ? 'limit' : lies && write.promised ? 'lied' : 'mode';
  const synced = appended && syncStep(passage.slice(appended.index));
  const afterTimer = sentence`The timer’s sync has made ${order} ${DURABLE}. Its client did not wait for the disk, but the order was at risk for ${IDLE_MS} ms.`;
  const drafts: StepDrafts = [
    appended
      ? {
          at: appended,
          name: 'Append',
          phrase: `Order ${write.id} goes to memory first`,
          caption: sentence`The store appends ${order} to its log. The record is in memory, in the page cache, so it is ${VOLATILE}.`,
        }
      : {
          name: 'Send',
          phrase: `A client sends ${order}`,
          caption: `A client sends ${order} to the store.`,
          at: passage.find('client.write'),
          code: 'sent',
        },
    synced && !pause && { ...synced, code: branch },
    write.stage === 'refused' && {
      at: passage.end,
      name: 'Reply',
      phrase: 'The store returns an error',
      caption: `A sync has failed, so the store cannot know what is on disk. It returns an error for ${order}.`,
      code: appended ? 'syncFailed' : 'readOnly',
    },
    acknowledged && {
      at: acknowledged,
      name: 'Reply',
      phrase: write.promised ? 'Only then is the client told' : 'The client is told at once',
      caption: sentence`With sync ${code(write.sync)}, the store ${policyOf(write, lies)}.`,
      code: branch,
    },
    pause && {
      at: pause,
      name: 'Timer',
      phrase: 'At risk until the timer fires',
      caption: sentence`With sync ${code('normal')}, a timer starts a sync after ${IDLE_MS} ms without a write. Until then, a power cut may lose ${order}.`,
    },
    synced && pause && { ...synced, code: 'wal.sync' },
    synced && pause && !lies && { name: 'Result', caption: afterTimer, code: 'summary' },
  ];
  return drafts.map(
    (draft) => draft && { focus: partsOf([write]), ...(draft.phrase ? TRAVEL : {}), ...draft },
  );
}

/** Describes the first sync that completes in the passage, if any does. */
function syncStep(passage: OrdersPassage): StepDraft | undefined {
  const at = passage.find('file.durable');
  if (!at) return undefined;
  const { store, lies } = passage.stateBefore(at);
  const writes = unsyncedIn(store);
  return {
    at,
    legs: [at], // the order enters the disk only once it is durable
    name: 'Sync',
    phrase: lies
      ? 'The sync reaches only the disk’s cache'
      : `A sync copies ${nameOf(writes).toLowerCase()} to disk`,
    caption: lies
      ? `The store syncs its log, but the disk only puts ${namesOf(writes)} in its own cache.`
      : sentence`The store syncs its log, which copies ${namesOf(writes)} to the disk, where data is ${DURABLE}.`,
    focus: partsOf(writes),
  };
}

/** Explains when a write was acknowledged. */
function policyOf({ id, sync, promised }: WriteState, lies: boolean): string {
  if (promised && lies)
    return `waits for the disk to confirm order ${id}, but this disk has only cached it`;
  if (sync === 'full') return `waits until order ${id} is on disk, and only then acknowledges it`;
  if (promised)
    return `syncs first, because order ${id} brings the unsynced data to ${SYNC_EVERY_BYTES} bytes or more`;
  const later = sync === 'normal' ? 'and leaves the sync for later' : 'without a sync';
  return `acknowledges order ${id} at once, ${later}`;
}

function restarted(passage: OrdersPassage): StepDrafts {
  const { before, after } = passage;
  const refusal = after.store.phase === 'refused' && after.store.refusal;
  if (refusal)
    return [
      {
        name: 'Recover',
        caption: sentence`Recovery finds that ${DURABLE} data is missing, so the store refuses to open with ${code(refusal.code)}.`,
        focus: 'disk',
        code: passage.all('wal.replay.bad').at(-1) ?? 'refused',
        motionMs: 0,
      },
    ];
  if (!passage.find('store.open.end'))
    return [
      {
        name: 'Recover',
        caption: 'The store begins to recover from its log.',
        focus: 'disk',
        code: 'interrupted',
        motionMs: 0,
      },
    ];
  return [replayed(passage), ...outcomes(before.store, after.store)];
}

function replayed({ before, after, end }: OrdersPassage): StepDraft {
  const kept = writesWithVerdict(after.store, 'kept');
  const acknowledged = kept.filter(
    ({ id, stage }) => stage === 'acknowledged' && !before.store.writes[id]?.fate,
  );
  const step = { at: end, name: 'Recover', code: 'replayed', focus: 'disk', ...TRAVEL };
  if (kept.length === 0)
    return { ...step, caption: 'The log has no order to recover.', motionMs: 0 };
  const phrase = 'Recovery copies the log into memory';
  if (acknowledged.length === 0) return { ...step, phrase, caption: `${phrase}.` };
  const caption = `${phrase}. ${capitalize(namesOf(acknowledged))} had reached the disk, and survived.`;
  return { ...step, phrase, caption, focus: partsOf(acknowledged) };
}

/** Names the step about some orders without their fate: "Order 3" or "Orders 1–2". */
function nameOf(writes: readonly WriteState[]): string {
  const [first = 0, last = 0] = [writes[0]?.id, writes.at(-1)?.id];
  if (first === last) return `Order ${first}`;
  return last - first + 1 === writes.length ? `Orders ${first}–${last}` : `${writes.length} orders`;
}

/** Returns a step for each surprising outcome of a restart. The worst comes last, so that it stays. */
function outcomes(before: StoreState, after: StoreState): StepDraft[] {
  const wasMissing = ({ id }: WriteState) => before.writes[id]?.fate === 'lost';
  const [kept = [], gone = [], lost = [], broken = []] = (
    ['kept', 'gone', 'lost', 'broken'] as const
  ).map((verdict) => writesWithVerdict(after, verdict).filter((write) => !wasMissing(write)));
  const step = (writes: readonly WriteState[], code: string, rest: Caption) =>
    writes.length > 0
      ? [
          {
            name: nameOf(writes),
            caption: [
              capitalize(namesOf(writes)),
              writes.length === 1 ? ' was ' : ' were ',
              ...rest,
            ],
            focus: partsOf(writes),
            code,
            ...(writes !== unknown && {
              ...TRAVEL,
              phrase: `The client looks for ${nameOf(writes).toLowerCase()}`,
            }),
          },
        ]
      : [];
  const modes = code(listText([...new Set(lost.map(({ sync }) => sync))]));
  const unknown = kept.filter(
    ({ id, stage }) => stage !== 'acknowledged' && !before.writes[id]?.fate,
  );
  const rejected = gone.filter((write) => isRejected(write, after));
  const dropped = gone.filter((write) => !rejected.includes(write));
  return [
    ...step(rejected, 'replayed', ['rejected, and never reached the log.']),
    ...step(dropped, 'replayed', [
      'lost, but never acknowledged, so no promise was broken. An unacknowledged order can also survive.',
    ]),
    ...step(unknown, 'unacknowledged', [
      'never acknowledged, but had reached the disk, and survived.',
    ]),
    ...step(
      lost,
      'unsynced',
      sentence`acknowledged and then ${LOST}: with sync ${modes}, the store acknowledges a write without waiting for the disk.`,
    ),
    ...step(
      broken,
      'unstored',
      sentence`acknowledged as ${DURABLE} and then lost, because the disk lied about its syncs.`,
    ),
  ];
}
