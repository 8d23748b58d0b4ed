// The steps of the index build figure, and the descriptions of its events.

import type { Recorded } from '../../../kit/engine.ts';
import type { Descriptions } from '../../../kit/events/description.ts';
import type { Passage, StepDraft, StepDrafts } from '../../../kit/play/steps.ts';
import type { CaptionSource } from '../../../kit/text/caption.ts';
import { code, sentence } from '../../../kit/text/sentence.ts';
import type { BuildAction, BuildEvent, BuildState } from './build-world.ts';

export const OPENING = 'The table has eight orders and no index on their totals.';

export const BUILD_EVENTS: Descriptions<BuildEvent, BuildState> = {
  'build.open': () => OPENING,
  'build.add': () =>
    'The index is now write-only: every writer maintains it, but no query uses it.',
  'build.crash': (_, { state }) => crashCaption(state),
  'build.resume': () =>
    sentence`${code('CREATE INDEX')} runs again, finds the unfinished index, and continues at the saved position.`,
  'build.publish': () =>
    'Every order has one correct entry, and the index is now readable by queries.',
  'batch.read': ({ ids }) =>
    `The next batch reads ${batchText(ids)}, and prepares the index entries in a transaction.`,
  'batch.commit': (_, { state }) =>
    sentence`The entries for ${batchText(state.batch)} are ${{ concept: 'committed' }}, together with the position of the build.`,
  'batch.abort': () =>
    sentence`${{ concept: 'corrupt', text: 'The batch aborts' }} instead of committing, because an order that it read has changed.`,
  'writer.start': ({ id }, { state }) =>
    `A slow writer reads the table’s definition and updates order ${id} to $${state.slowWrite?.total}, but does not commit yet.`,
  'writer.abort'({ id }, { state: { state, slowWrite } }) {
    const changed = state === slowWrite?.state ? 'a key' : 'the table’s definition';
    return sentence`${{ concept: 'corrupt', text: 'The slow writer aborts' }}, because ${changed} has changed since the writer read it. Order ${id} keeps its total.`;
  },
  'writer.commit': ({ id }, { state }) => updateCaption(id, state),
};

/** The name of each event's step, and its phrase if totals travel. */
const PHASES: Partial<Record<BuildEvent['type'], readonly string[]>> = {
  'batch.read': ['Read', 'A batch makes entries from its rows'],
  'batch.commit': ['Commit', 'The commit checks the batch’s reads'],
  'batch.abort': ['Commit', 'The commit checks the batch’s reads'],
  'writer.start': ['Update', 'A slow writer sends its update'],
  'writer.commit': ['Update', 'A writer commits a new total'],
};

export function narrate(passage: Passage<BuildAction, BuildState, BuildEvent>): StepDrafts {
  const { action, before, after } = passage;
  const [first] = passage.entries;
  if (first === undefined) return [];
  const state = passage.stateAfter(first);
  const stepOf = (at: Recorded<BuildEvent>): StepDraft => {
    const step = { caption: passage.describe(at), at, focus: focusOf(at.event) };
    const [name, phrase] = PHASES[at.event.type] ?? [];
    return { ...step, name, ...(phrase && { phrase, legs: [at], motionMs: 3400 }) };
  };
  const opening = stepOf(first);
  const { type } = first.event;
  const { batch, writer } = state;
  const indexed = before.orders.find(({ id, entries }) => batch.includes(id) && entries.length > 0);
  if (type === 'batch.read' && before.batchIs === 'aborted' && batch.length < before.batch.length) {
    const retry = `The build retries with fewer rows: ${batchText(batch)}.`;
    const caption = indexed ? `${retry} Order ${indexed.id} already has its entry.` : retry;
    return [{ ...opening, caption }];
  }
  if (type === 'batch.commit' && writer?.is === 'pending' && batch.includes(writer.id)) {
    const caption = `The batch commits an entry with the old total of order ${writer.id}, $${state.orders[writer.id - 1]?.total}, because it cannot see the pending update.`;
    return [{ ...opening, caption, focus: `order-${writer.id}` }];
  }
  if (type === 'batch.commit' && indexed) {
    const caption = `The batch commits ${batchText(batch)}. It writes the entry of order ${indexed.id} again, which changes nothing.`;
    return [{ ...opening, caption }];
  }
  if (type !== 'writer.commit') return [opening];
  // A slow writer changed its row in an earlier action, and now commits as a batch does.
  if (!('id' in action)) return [{ ...opening, code: 'batch.commit' }];

  const { id } = action;
  const retry = `The batch with the stale total aborted. A ${after.batch.length < batch.length ? 'smaller' : 'new'} one`;
  const abort = passage.find('batch.abort');
  const legs = passage.entries.filter(({ index }) => index > (abort ?? first).index);
  const oldTotal = state.batchIs === 'open' ? state.batchTotals[batch.indexOf(id)] : undefined;
  return [
    { ...opening, code: state.state === 'absent' ? 'sql.row' : 'sql.entry' },
    oldTotal !== undefined && {
      caption: `The open batch still holds $${oldTotal}. If it committed, order ${id} would have two entries.`,
      name: 'Batch',
      isDetail: true,
      focus: 'stale',
      code: 'stale',
    },
    abort && stepOf(abort),
    legs.length > 0 && {
      name: 'Backfill',
      phrase: 'The build continues with the current totals',
      legs,
      motionMs: Math.min(2400 * legs.length, 7000),
      caption: `${abort ? retry : 'The build'} read the current totals, so order ${id} has one correct entry: $${after.orders[id - 1]?.total}.`,
      focus: `order-${id}`,
      code: { name: 'retry', at: first },
    },
  ];
}

function focusOf(event: BuildEvent): string | string[] {
  if (event.type === 'writer.start' || event.type === 'writer.abort') return ['writer', 'state'];
  if ('id' in event) return `order-${event.id}`;
  if (event.type === 'batch.read') return ['batch', 'read'];
  if (event.type.startsWith('batch')) return 'batch';
  return event.type === 'build.add' || event.type === 'build.publish' ? 'state' : 'index';
}

function crashCaption({ state, batchIs }: BuildState): CaptionSource {
  const restarted = 'The power fails and the database restarts.';
  if (state !== 'write-only') return `${restarted} No build was in progress.`;
  return batchIs === 'lost'
    ? sentence`${restarted} The open batch is ${{ concept: 'lost' }}, but the committed entries and the position survive.`
    : `${restarted} The committed entries and the position survive.`;
}

function updateCaption(id: number, { state, orders }: BuildState): string {
  const update = `A writer updates order ${id} to $${orders[id - 1]?.total}`;
  return state === 'absent'
    ? `${update}. There is no index to maintain yet.`
    : `${update}, and writes that index entry itself.`;
}

export function batchText(ids: readonly number[]): string {
  return ids.length === 1 ? `order ${ids[0]}` : `orders ${ids[0]} to ${ids.at(-1)}`;
}
