// The sentences of the home page's figure, which explain the run from a customer's point of view.

import { type Recorded, text } from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import { DURABLE, LOST, VOLATILE } from '../../../kit/play/concepts.ts';
import { sentence } from '../../../kit/play/sentence.ts';
import type { Passage, StepDraft, StepDrafts } from '../../../kit/play/steps.ts';
import { capitalize, plural } from '../../../kit/ui/format.ts';
import type { StoreFigureEvent } from '../../../kit/worlds/store/world.ts';
import { type CrashState, confirmed, type OrderState, orderAt } from './projection.ts';
import type { CrashAction } from './scenario.ts';

type CrashPassage = Passage<CrashAction, CrashState, StoreFigureEvent>;

const TORN = { concept: 'corrupt', text: 'torn' } as const;

export function narrate(passage: CrashPassage): StepDrafts {
  if (passage.action.do === 'order') return ordered(passage);
  return passage.action.do === 'cut' ? cut(passage.after) : restarted(passage);
}

function ordered(passage: CrashPassage): StepDrafts {
  const number = passage.after.orders.length;
  const stepAt = (type: StoreFigureEvent['type'], part: string) => {
    const at = passage.find(type);
    return at && { at, caption: caption(at, passage.stateAfter(at)), focus: `${part}-${number}` };
  };
  return [
    stepAt('wal.append', 'record') ?? stepAt('client.write', 'customer'),
    stepAt('file.durable', 'record'),
    stepAt('store.write.acknowledge', 'customer'),
  ];
}

function cut(state: CrashState): StepDrafts {
  const count = confirmed(state).length;
  const log =
    count > 0
      ? `the log on disk still holds ${plural(count, 'confirmed order')}`
      : 'no order had been confirmed';
  const newest = state.orders.at(-1);
  const pending =
    count > 0 && newest && newest.answer !== 'confirmed'
      ? ` Order ${newest.number} was never confirmed.`
      : '';
  return [
    {
      caption: `Memory is erased, but ${log}.${pending} Press “Turn it on again”.`,
      focus: ['memory', 'log'],
    },
  ];
}

function restarted(passage: CrashPassage): StepDrafts {
  const { after } = passage;
  const opened = passage.find('store.open.end');
  const replaying = passage.find('wal.replay.begin');
  const newest = after.orders.at(-1);
  return [
    {
      caption: 'The power is back, but memory is empty. The store has only its log.',
      at: passage.find('power.restored'),
      focus: 'memory',
    },
    replaying && {
      caption: 'Recovery reads the log and copies each complete record back into memory.',
      until: passage.end,
      focus: ['log', 'memory'],
    },
    opened && newest?.answer === 'none' && unconfirmed(newest),
    opened && {
      caption: verdict(after),
      focus: confirmed(after).map(({ number }) => `customer-${number}`),
    },
  ];
}

/** Describes an order that was in flight at a power cut, and may or may not have survived. */
function unconfirmed({ number, place, inMemory }: OrderState): StepDraft {
  const focus = [`record-${number}`, `customer-${number}`];
  if (inMemory)
    return { focus, caption: `Order ${number} was never confirmed, but its record survived.` };
  const fate = place === 'torn' ? 'Only part' : 'None';
  return {
    focus,
    caption: `${fate} of order ${number} reached the disk. It was never confirmed, so its customer knows to try again.`,
  };
}

/** Compares the confirmed orders with the recovered ones. */
function verdict(state: CrashState): string {
  const promised = confirmed(state);
  const kept = promised.filter(({ inMemory }) => inMemory).length;
  if (promised.length === 0)
    return 'The store is open. It had confirmed no order, so it had none to keep.';
  return `${kept} of ${plural(promised.length, 'confirmed order')} survived, because the store confirms an order only after it is on disk.`;
}

export function caption({ event }: Recorded<StoreFigureEvent>, state: CrashState): Caption {
  const order = nameOf(state.orders.at(-1));
  const isRecovering = state.phase === 'recovering';
  switch (event.type) {
    case 'client.write':
      return [`A customer sends ${order} and waits for a confirmation.`];
    case 'wal.append':
      return sentence`The store appends ${order} to its log. The record is ${VOLATILE} until the disk confirms it.`;
    case 'file.sync':
      return [
        `The store calls fsync to force ${isRecovering ? 'the recovered log' : order} to disk.`,
      ];
    case 'file.durable':
      return isRecovering
        ? sentence`The log is ${DURABLE} up to its last complete record.`
        : sentence`The disk confirms that ${order} is ${DURABLE}, so it would survive a power cut.`;
    case 'memtable.insert':
      return [`The store adds ${text(event.key)} to memory, where reads can find it quickly.`];
    case 'store.write.acknowledge':
      return [`Only then does the store confirm ${order} to the customer.`];
    case 'power.cut':
      return ['The power is off, and memory is erased.'];
    case 'power.file':
      return event.sectors.every(({ fate }) => fate === 'kept')
        ? ['All of the log reached the disk before the power failed.']
        : sentence`The unsynced end of the log is ${LOST} or ${TORN}.`;
    case 'power.restored':
      return ['The power is back. Memory is empty, so the store must rebuild it from the log.'];
    case 'store.open.begin':
      return ['The store opens and runs recovery, as it does on every start.'];
    case 'wal.replay.begin':
      return [`Recovery replays log ${event.log} (${event.size} bytes) from the start.`];
    case 'wal.replay.record':
      return [
        `${capitalize(nameOf(orderAt(state, event.log, event.offset)))} has a complete record with a valid checksum.`,
      ];
    case 'wal.replay.bad':
      return [`The log breaks off at byte ${event.offset} (${event.reason}).`];
    case 'wal.replay.end':
      return [`Log ${event.log} ends after ${plural(event.records, 'complete record')}.`];
    default:
      return [state.cuts === 0 ? 'The store is open and ready for orders.' : verdict(state)];
  }
}

function nameOf(order: OrderState | undefined): string {
  return order ? `order ${order.number}` : 'the order';
}
