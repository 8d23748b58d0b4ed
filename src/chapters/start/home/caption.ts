// Captions for the hero figure, which explain each event from a customer's point of view.

import type { EventOf, Recorded } from '../../../kit/engine.ts';
import type { Caption, CaptionPart } from '../../../kit/play/caption.ts';
import type { StoreFigureEvent } from '../../../kit/worlds/store/world.ts';
import {
  type CrashState,
  confirmed,
  newestOrder,
  type OrderState,
  orderAt,
  unanswered,
} from './projection.ts';

export function caption({ event }: Recorded<StoreFigureEvent>, state: CrashState): Caption {
  const order = name(newestOrder(state));
  switch (event.type) {
    case 'client.write':
      return [`${order} is sent to the store. It has not been confirmed yet.`];
    case 'wal.append':
      return [
        `The store appends ${lower(order)} to its log. These ${event.size} bytes are `,
        { concept: 'volatile' },
        ', because they may exist only in the page cache.',
      ];
    case 'file.sync':
      return sync(order, state);
    case 'file.durable':
      return durable(order, state);
    case 'memtable.insert':
      return inserted(event, state);
    case 'store.write.acknowledge':
      return [`${order} is confirmed, so the store has promised not to lose it.`];
    default:
      return powerCaption(event, state);
  }
}

function powerCaption(event: StoreFigureEvent, state: CrashState): Caption {
  switch (event.type) {
    case 'power.cut':
      return powerCut(state);
    case 'power.file':
      return inDoubt(event);
    case 'power.restored':
      return ['The power is back. Memory is empty, so the store must rebuild it from the log.'];
    case 'store.open.begin':
      return state.cuts === 0
        ? ['The store opens. Its disk is empty, so there is nothing to recover.']
        : ['The store opens and runs recovery, as it does on every start.'];
    case 'wal.replay.begin':
      return [
        'Recovery replays log ',
        { code: String(event.log) },
        ` (${event.size} bytes) from the start.`,
      ];
    case 'wal.replay.record':
      return [
        `${name(orderAt(state, event.log, event.offset))} has a complete record with a valid checksum.`,
      ];
    case 'wal.replay.bad':
      return [
        `The log breaks off at byte ${event.offset} (${event.reason}). No later record refers to the rest, so it was never `,
        { concept: 'durable' },
        ' or confirmed.',
      ];
    case 'wal.replay.end':
      return [
        'Log ',
        { code: String(event.log) },
        ` ends at byte ${event.endBytes}, after ${count(event.records, 'complete record')}.`,
      ];
    case 'store.open.end':
      return opened(state);
    default:
      return [event.type];
  }
}

/** Compares the confirmed orders with the recovered ones. */
function opened(state: CrashState): Caption {
  if (state.cuts === 0) return ['The store is open and ready for orders.'];
  const promised = confirmed(state);
  const kept = promised.filter(({ inMemory }) => inMemory).length;
  const verdict =
    kept === promised.length
      ? `Promised: ${count(promised.length, 'order')}. Recovered: ${promised.length === 0 ? 'all that was promised' : `all ${kept}`}.`
      : `Promised: ${count(promised.length, 'order')}. Recovered: ${kept}. The promise is broken.`;
  return [verdict, ...unanswered(state).flatMap(afterwards)];
}

/** Describes an unconfirmed order, which may or may not have survived. */
function afterwards(order: OrderState): CaptionPart[] {
  const who = ` ${name(order)} was never confirmed, `;
  return order.inMemory
    ? [`${who}but its record survived.`]
    : [`${who}and it is `, { concept: 'lost' }, '.'];
}

function powerCut(state: CrashState): Caption {
  const order = newestOrder(state);
  const promised = count(confirmed(state).length, 'order');
  const tail = order?.answer === 'none' ? ` ${name(order)} was still in flight.` : '';
  return [`The power is off, and memory is erased. The store had confirmed ${promised}.${tail}`];
}

function inDoubt({ sectors }: EventOf<'power.file'>): Caption {
  const fates = sectors.map(({ fate }) => fate);
  if (fates.length === 0)
    return ['The log lost nothing, because all of it was ', { concept: 'durable' }, '.'];
  if (fates.every((fate) => fate === 'kept'))
    return ['The unsynced bytes happened to reach the disk before the power failed.'];
  return fates.includes('torn')
    ? [
        'The unsynced bytes are ',
        { concept: 'corrupt', text: 'torn' },
        ': only some of them reached the disk.',
      ]
    : ['The unsynced bytes never reached the disk, so they are ', { concept: 'lost' }, '.'];
}

function inserted(event: EventOf<'memtable.insert'>, state: CrashState): Caption {
  const key = new TextDecoder().decode(event.key);
  const order = name(state.orders.find((candidate) => candidate.key === key));
  return state.phase === 'recovering'
    ? [`${order} is restored to memory.`]
    : [`The store now adds ${lower(order)} to memory, where reads can find it quickly.`];
}

function sync(order: string, { phase }: CrashState): Caption {
  return phase === 'recovering'
    ? ['The store syncs the recovered log, because new orders will depend on it.']
    : [`The store calls fsync to force ${lower(order)} to disk, and waits for it to finish.`];
}

function durable(order: string, { phase }: CrashState): Caption {
  return phase === 'recovering'
    ? ['The log is ', { concept: 'durable' }, ' up to its last complete record.']
    : [
        `The sync completes, so ${lower(order)} is `,
        { concept: 'durable' },
        ' and would survive a power cut.',
      ];
}

function name(order: OrderState | undefined): string {
  return order ? `Order ${order.number}` : 'The order';
}

function lower(text: string): string {
  return text.charAt(0).toLowerCase() + text.slice(1);
}

function count(amount: number, what: string): string {
  return `${amount} ${what}${amount === 1 ? '' : 's'}`;
}
