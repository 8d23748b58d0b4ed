// The sentences that narrate the mistake, a restore and the repair.

import type { Descriptions } from '../../../kit/events/description.ts';
import type { Passage, StepDraft, StepDrafts } from '../../../kit/play/steps.ts';
import { capitalize, plural } from '../../../kit/text/format.ts';
import { ordersText } from '../../../systems/sql/shop.ts';
import { type ArchiveEntry, lostFrom, placedIds, type ShopView } from './view.ts';
import type { ShopAction, ShopEvent } from './world.ts';

type ShopPassage = Passage<ShopAction, ShopView, ShopEvent>;

/** The time in which a statement or a group of rows travels. */
const TRIP_MS = 2000;

export function narrateRecovery(passage: ShopPassage): StepDrafts {
  if (passage.action.do === 'mistake') return mistakeSteps(passage);
  if (passage.entries.length === 0) return [];
  return [passage.action.do === 'restore' ? restoreStep(passage) : copyStep(passage)];
}

function mistakeSteps(passage: ShopPassage): StepDrafts {
  const { after } = passage;
  const [sent, logged] = [passage.find('shop.statement'), passage.find('shop.archive')];
  const [kept, placed] = [after.copy?.orders.length, placedIds(after).length];
  const result = {
    ...restoreStep(passage),
    caption: `Replication copied the mistake, and last night’s backup restores only ${kept} of the ${placed} orders. Restore to a later time.`,
  };
  // A second press skips to the end of the first, and must not replace its result.
  if (!sent || !logged) return after.copy?.until === 0 ? [{ ...result, phrase: undefined }] : [];
  const applied = passage.all('shop.apply').findLast(({ index }) => index < logged.index);
  const lagMs = Math.ceil((applied?.event.timeMs ?? 0) - sent.event.timeMs);
  const [mistake, ...later] = after.log.slice(after.mistake) as [ArchiveEntry, ...ArchiveEntry[]];
  return [
    {
      caption: 'You meant to delete one order, but the statement has no WHERE clause.',
      phrase: 'A mistaken DELETE goes to every replica',
      name: 'Mistake',
      at: sent,
      legs: [sent],
      motionMs: TRIP_MS,
      focus: 'statement',
      code: 'delete',
    },
    {
      caption: `Within ${lagMs} ms, every replica has deleted all ${mistake.ids.length} orders.`,
      phrase: 'Each replica applies the DELETE',
      name: 'Replicate',
      at: logged,
      code: 'replicate',
      focus: 'replica',
    },
    {
      caption: `The shop stays open, and ${ordersText(later.flatMap(({ ids }) => ids))} arrive before you notice.`,
      ...inserting(passage.slice(logged.index + 1), 'New orders keep arriving'),
      name: 'New orders',
      code: 'sql.row',
      focus: 'replica',
    },
    result,
  ];
}

/** Returns the motion of statements whose rows travel to all replicas at once. */
function inserting(passage: ShopPassage, phrase: string): Partial<StepDraft> {
  const commits = passage.all('shop.archive');
  const legs = commits.map(({ index }) => passage.entries[index - passage.first - 1]);
  return { phrase, at: commits.at(-1), legs, motionMs: legs.length * TRIP_MS };
}

function restoreStep(passage: ShopPassage): StepDraft {
  const view = passage.after;
  const { log, mistake = log.length, copy } = view;
  const { until = 0, orders = [] } = copy ?? {};
  const has = `the copy has ${orders.length} of the ${placedIds(view).length} orders`;
  const lost = lostFrom(view, orders);
  let caption = `The replay stops at ${log[until]?.time}, so ${has}.`;
  let code = 'restore';
  if (until === 0) caption = `With the backup alone, ${has}.`;
  else if (until >= mistake) {
    caption = `The restore goes too far and replays the DELETE too, so ${has}.`;
    code = 'tooFar';
  } else if (until === mistake - 1 && lost.length > 0) {
    caption = `At the last good moment, the copy has every deleted order, but lacks ${ordersText(lost)}. Copy its rows back into the cluster.`;
    code = 'lastGood';
  }
  const phrase = until > 0 ? 'The restore replays the archive' : 'You restore last night’s backup';
  const legs = passage.all('shop.restore');
  return { caption, phrase, name: 'Restore', legs, motionMs: TRIP_MS, focus: 'copy', code };
}

function copyStep(passage: ShopPassage): StepDraft {
  const { after } = passage;
  const copied = plural(after.log.at(-1)?.ids.length ?? 0, 'row');
  const lost = lostFrom(after, after.replicas[0]);
  return {
    caption:
      lost.length > 0
        ? `The cluster still lacks ${ordersText(lost)}. Drag the marker to a later commit, and try again.`
        : `Every replica has all ${placedIds(after).length} orders: those from before the mistake, and those that arrived after it.`,
    ...inserting(passage, `A new transaction inserts ${copied}`),
    name: 'Copy',
    focus: 'replica',
    code: 'copy',
  };
}

/** The exercise reports what happens, and leaves the conclusions to the reader. */
export function narrateRepair(passage: ShopPassage): StepDrafts {
  const { log, copy } = passage.after;
  if (passage.entries.length === 0) return [];
  const caption = `The copy shows the table as of ${log[copy?.until ?? 0]?.time}.`;
  if (passage.action.do !== 'copy') return [{ caption, focus: 'copy', motionMs: 0 }];
  const ids = log.at(-1)?.ids ?? [];
  const changed = capitalize(ids.length > 0 ? ordersText(ids) : 'no order');
  const motion =
    ids.length > 0 ? inserting(passage, 'The rows return to the cluster') : { motionMs: 0 };
  return [{ caption: `${changed} changed in the cluster.`, focus: 'replica', ...motion }];
}

export const SHOP_EVENTS: Descriptions<ShopEvent, ShopView> = {
  'shop.statement': ({ view }) => `A client sends a statement at ${view.statement?.[0]}.`,
  'shop.apply': () => 'A replica applies the commit.',
  'shop.archive': ({ view }) => `The archive stores the ${view.log.at(-1)?.verb}.`,
  'shop.restore': ({ view }) =>
    `The restored copy has ${plural(view.copy?.orders.length ?? 0, 'order')}.`,
};
