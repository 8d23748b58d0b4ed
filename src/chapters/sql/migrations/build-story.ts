// The steps and captions of the index build figure.

import type { Recorded } from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import { code, sentence } from '../../../kit/play/sentence.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import type { BuildState } from './build-scenario.ts';
import type { BuildAction, BuildEvent } from './build-world.ts';

export const OPENING: Caption = ['The table has eight orders and no index on their totals.'];

export function narrate(passage: Passage<BuildAction, BuildState, BuildEvent>): StepDrafts {
  const { action, after } = passage;
  const [first] = passage.entries;
  if (first === undefined) return [];
  const state = passage.stateAfter(first);
  const opening = { caption: caption(first, state), at: first, focus: focusOf(first.event) };
  if (!('id' in action) || first.event.type !== 'writer.commit') return [opening];

  const { id } = action;
  const abort = passage.find('batch.abort');
  const oldTotal =
    state.batchIs === 'open' ? state.batchTotals[state.batch.indexOf(id)] : undefined;
  return [
    opening,
    oldTotal !== undefined && {
      caption: `The open batch still holds $${oldTotal}. If it committed, order ${id} would have two entries.`,
      focus: 'stale',
    },
    abort && { caption: caption(abort, passage.stateAfter(abort)), at: abort, focus: 'batch' },
    passage.entries.length > 1 && {
      caption: `The build ${abort ? 'retries' : 'continues'} with the current totals, so order ${id} has one correct entry: $${after.orders[id - 1]?.total}.`,
      focus: `order-${id}`,
    },
  ];
}

function focusOf(event: BuildEvent): string | string[] {
  if ('id' in event) return `order-${event.id}`;
  if (event.type === 'batch.read') return ['batch', 'read'];
  if (event.type.startsWith('batch')) return 'batch';
  return event.type === 'build.add' || event.type === 'build.publish' ? 'state' : 'index';
}

export function caption({ event }: Recorded<BuildEvent>, state: BuildState): Caption {
  const batch = ordersText(state.batch);
  switch (event.type) {
    case 'build.open':
      return OPENING;
    case 'build.add':
      return ['The index is now write-only: every writer maintains it, but no query uses it.'];
    case 'batch.read':
      return [`The next batch reads ${batch}, and prepares the index entries in a transaction.`];
    case 'batch.commit':
      return [
        `The entries for ${batch} are `,
        { concept: 'committed' },
        ', together with the position of the build.',
      ];
    case 'batch.abort':
      return sentence`${{ concept: 'corrupt', text: 'The batch aborts' }} instead of committing, because an order that it read has changed.`;
    case 'build.crash':
      return crashCaption(state);
    case 'build.resume':
      return sentence`${code('CREATE INDEX')} runs again, finds the unfinished index, and continues at the saved position.`;
    case 'build.publish':
      return ['Every order has one correct entry, and the index is now readable by queries.'];
    case 'writer.start':
      return [
        `A slow writer reads the table’s definition and updates order ${event.id}, but does not commit yet.`,
      ];
    case 'writer.abort':
      return [
        { concept: 'corrupt', text: 'The slow writer aborts' },
        `, because a key that it read, such as the table’s definition, has changed. Order ${event.id} keeps its total.`,
      ];
    case 'writer.commit':
      return updateCaption(event.id, state);
  }
}

function crashCaption({ state, batchIs }: BuildState): Caption {
  const restarted = 'The power fails and the database restarts.';
  if (state !== 'write-only') return [`${restarted} No build was in progress.`];
  return batchIs === 'lost'
    ? [
        `${restarted} The open batch is `,
        { concept: 'lost' },
        ', but the committed entries and the position survive.',
      ]
    : [`${restarted} The committed entries and the position survive.`];
}

function updateCaption(id: number, { state, orders }: BuildState): Caption {
  const update = `A client updates order ${id} to $${orders[id - 1]?.total}`;
  return state === 'absent'
    ? [`${update}. There is no index to maintain yet.`]
    : [`${update}, and writes that index entry itself.`];
}

export function ordersText(ids: readonly number[]): string {
  return ids.length === 1 ? `order ${ids[0]}` : `orders ${ids[0]} to ${ids.at(-1)}`;
}
