// The steps of the acknowledged-writes figure.

import type { Caption } from '../../../kit/play/caption.ts';
import { DURABLE, VOLATILE } from '../../../kit/play/concepts.ts';
import { code, sentence } from '../../../kit/play/sentence.ts';
import type { Passage, StepDraft, StepDrafts } from '../../../kit/play/steps.ts';
import { capitalize, listText } from '../../../kit/ui/format.ts';
import { numbered } from '../../../kit/ui/numbered.ts';
import type { StoreState, WriteState } from '../../../kit/worlds/projections/store.ts';
import {
  clientWrites,
  isRejected,
  type OrdersState,
  recordOf,
  writesWithVerdict,
} from './projection.ts';
import { type OrdersAction, type OrdersEvent, SYNC_EVERY_BYTES } from './world.ts';

type OrdersPassage = Passage<OrdersAction, OrdersState, OrdersEvent>;

const LISTED_MAX = 4;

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
  if (action.do === 'cut')
    return [
      {
        name: 'Power cut',
        caption: 'The power fails. Restart to see which orders survive.',
        focus: 'memory',
        code: 'power.cut',
      },
    ];
  return entries.map((entry) => passage.stepAt(entry, 'disk'));
}

function written(passage: OrdersPassage): StepDrafts {
  const { store, lies } = passage.after;
  const write = passage.find('client.write') && store.writes.at(-1);
  if (!write)
    return [
      { caption: 'The store is not open, so it accepts no order.', focus: 'disk', code: 'sent' },
    ];
  const order = `order ${write.id}`;
  const mode = { code: write.sync };
  const appended = passage.find('wal.append');
  const acknowledged = passage.find('store.write.acknowledge');
  const covered = clientWrites(passage.before.store).filter(
    (earlier) => recordOf(earlier, passage.before.store) === 'volatile',
  );
  const drafts: (StepDraft | false | undefined)[] = [
    appended
      ? {
          at: appended,
          name: 'Append',
          caption: sentence`The store appends ${order} to its log. The record is in memory, in the page cache, so it is ${VOLATILE}.`,
        }
      : {
          name: 'Send',
          caption: `A client sends ${order} to the store.`,
          at: passage.find('client.write'),
          code: 'sent',
        },
    write.stage === 'refused' && {
      name: 'Reply',
      caption: `A sync has failed, so the store cannot know what is on disk. It returns an error for ${order}.`,
      code: appended ? 'syncFailed' : 'readOnly',
    },
    acknowledged && {
      name: 'Reply',
      caption: ['With sync ', mode, `, the store ${policyOf(write, lies, covered)}.`],
      code: write.sync === 'normal' ? 'limit' : lies && write.promised ? 'lied' : 'mode',
    },
  ];
  return drafts.map((draft) => draft && { ...draft, focus: partsOf([write]) });
}

/** Explains when a write was acknowledged. */
function policyOf(
  { id, sync, promised }: WriteState,
  lies: boolean,
  covered: readonly WriteState[],
): string {
  if (promised && lies)
    return `waits for the disk to confirm order ${id}, but this disk has only cached it`;
  const also = covered.length > 0 ? `. The sync also covers ${namesOf(covered)}` : '';
  if (sync === 'full')
    return `waits until order ${id} is on disk, and only then acknowledges it${also}`;
  if (promised)
    return `now syncs, because order ${id} brings the unsynced data to ${SYNC_EVERY_BYTES} bytes or more`;
  const later = sync === 'normal' ? 'and leaves the sync for later' : 'without a sync';
  return `acknowledges order ${id} at once, ${later}`;
}

function restarted(passage: OrdersPassage): StepDrafts {
  const { before, after } = passage;
  const unsynced = clientWrites(before.store).filter(
    (write) => !write.fate && /volatile|asked/.test(recordOf(write, before.store)),
  );
  const erased = {
    name: 'Power cut',
    caption:
      unsynced.length > 0
        ? `The power cut erases the server’s memory. The store had not synced ${namesOf(unsynced)}.`
        : 'The power cut erases the server’s memory, but the disk had confirmed the whole log.',
    focus: 'memory',
    code: 'power.cut',
  };
  const refusal = after.store.phase === 'refused' && after.store.refusal;
  if (refusal)
    return [
      erased,
      {
        name: 'Recover',
        caption: sentence`Recovery finds that ${DURABLE} data is missing, so the store refuses to open with ${code(refusal.code)}.`,
        focus: 'disk',
        code: passage.all('wal.replay.bad').at(-1) ?? 'refused',
      },
    ];
  if (!passage.find('store.open.end'))
    return [
      erased,
      {
        name: 'Recover',
        caption: 'The store begins to recover from its log.',
        focus: 'disk',
        code: 'interrupted',
      },
    ];
  const [first, ...rest] = outcomes(before.store, after.store);
  return [erased, first && { ...first, at: passage.end, motionMs: 600 }, ...rest];
}

/** Names the step about some orders without their fate: "Order 3" or "Orders 1–2". */
function nameOf(writes: readonly WriteState[]): string {
  const [first = 0, last = 0] = [writes[0]?.id, writes.at(-1)?.id];
  if (first === last) return `Order ${first}`;
  return last - first + 1 === writes.length ? `Orders ${first}–${last}` : `${writes.length} orders`;
}

/** Returns a step for each outcome of a restart. The worst comes last, so that it stays. */
function outcomes(before: StoreState, after: StoreState): StepDraft[] {
  const wasMissing = ({ id }: WriteState) => before.writes[id]?.fate === 'lost';
  const [kept = [], gone = [], lost = [], broken = []] = (
    ['kept', 'gone', 'lost', 'broken'] as const
  ).map((verdict) => writesWithVerdict(after, verdict).filter((write) => !wasMissing(write)));
  const step = (writes: readonly WriteState[], code: string, ...rest: Caption) =>
    writes.length > 0
      ? [
          {
            name: nameOf(writes),
            caption: [capitalize(namesOf(writes)), ...rest],
            focus: partsOf(writes),
            code,
          },
        ]
      : [];
  const were = (writes: readonly WriteState[]) => (writes.length === 1 ? 'was' : 'were');
  const modes = listText([...new Set(lost.map(({ sync }) => sync))]);
  const acknowledged = kept.filter(
    ({ id, stage }) => stage === 'acknowledged' && !before.writes[id]?.fate,
  );
  const unknown = kept.filter(
    ({ id, stage }) => stage !== 'acknowledged' && !before.writes[id]?.fate,
  );
  const rejected = gone.filter((write) => isRejected(write, after));
  const dropped = gone.filter((write) => !rejected.includes(write));
  const steps = [
    ...step(acknowledged, 'replayed', ' reached the disk before the power cut, and survived.'),
    ...step(rejected, 'replayed', ` ${were(rejected)} rejected, and never reached the log.`),
    ...step(
      dropped,
      'replayed',
      ` ${were(dropped)} lost, but never acknowledged, so no client was misled.`,
    ),
    ...step(
      unknown,
      'unacknowledged',
      ` survived, although the store never acknowledged ${unknown.length === 1 ? 'it' : 'them'}.`,
    ),
    ...step(
      lost,
      'unsynced',
      ` ${were(lost)} acknowledged and then `,
      { concept: 'lost' },
      ': with sync ',
      { code: modes },
      ', the store acknowledges a write without waiting for the disk.',
    ),
    ...step(
      broken,
      'unstored',
      ` ${were(broken)} acknowledged as `,
      DURABLE,
      ' and then lost, because the disk lied about its syncs.',
    ),
  ];
  return steps.length > 0
    ? steps
    : [
        {
          name: 'Recover',
          caption: 'The store reopens, and has no new order to recover.',
          focus: 'disk',
          code: 'replayed',
        },
      ];
}
