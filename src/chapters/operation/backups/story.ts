// The sentences that narrate the mistake, a restore and the repair.

import type { Descriptions } from '../../../kit/events/description.ts';
import type { Passage, StepDraft, StepDrafts } from '../../../kit/play/steps.ts';
import { capitalize, plural } from '../../../kit/ui/format.ts';
import { ordersText } from '../../../kit/worlds/sql/shop.ts';
import { type ArchiveEntry, lostFrom, placedIds, type ShopView } from './view.ts';
import type { ShopAction, ShopEvent } from './world.ts';

type ShopPassage = Passage<ShopAction, ShopView, ShopEvent>;

export function narrateRecovery(passage: ShopPassage): StepDrafts {
  if (passage.action.do === 'mistake') return mistakeSteps(passage);
  if (passage.entries.length === 0) return [];
  return passage.action.do === 'restore' ? [restoreStep(passage.after)] : copySteps(passage);
}

function mistakeSteps(passage: ShopPassage): StepDrafts {
  const { after } = passage;
  const [sent, logged] = [passage.find('shop.statement'), passage.find('shop.archive')];
  const [kept, placed] = [after.copy?.orders.length, placedIds(after).length];
  const result = {
    caption: `Last night’s backup restores only ${kept} of the ${placed} orders. Restore to a later time to recover more.`,
    focus: 'copy',
    code: 'restore',
  };
  // A second press skips to the end of the first, and must not replace its result.
  if (!sent || !logged) return after.copy?.until === 0 ? [result] : [];
  const applied = passage.all('shop.apply').findLast(({ index }) => index < logged.index);
  const lagMs = Math.ceil((applied?.event.timeMs ?? 0) - sent.event.timeMs);
  const [mistake, ...later] = after.log.slice(after.mistake) as [ArchiveEntry, ...ArchiveEntry[]];
  return [
    {
      caption: 'You meant to delete one order, but the statement has no WHERE clause.',
      at: sent,
      focus: 'statement',
      code: 'delete',
    },
    {
      caption: `Within ${lagMs} ms, every replica has deleted all ${mistake.ids.length} orders.`,
      at: logged,
      code: 'replicate',
      focus: 'replica',
    },
    {
      caption: `The shop stays open, and ${ordersText(later.flatMap(({ ids }) => ids))} arrive before you notice.`,
      at: passage.all('shop.archive').at(-1),
      code: 'sql.row',
      focus: 'replica',
    },
    result,
  ];
}

function restoreStep(view: ShopView): StepDraft {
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
  return { caption, focus: 'copy', code };
}

function copySteps(passage: ShopPassage): StepDrafts {
  const { after } = passage;
  const copied = after.log.at(-1)?.ids ?? [];
  const lost = lostFrom(after, after.replicas[0]);
  return [
    {
      caption: `A new transaction inserts ${plural(copied.length, 'row')} from the copy into the running cluster.`,
      at: passage.end,
      focus: ['statement', 'copy'],
      code: 'copy',
    },
    {
      caption:
        lost.length > 0
          ? `The cluster still lacks ${ordersText(lost)}. Drag the marker to a later commit, and try again.`
          : `Every replica has all ${placedIds(after).length} orders: those from before the mistake, and those that arrived after it.`,
      focus: 'replica',
      code: 'summary',
    },
  ];
}

/** The exercise reports what happens, and leaves the conclusions to the reader. */
export function narrateRepair(passage: ShopPassage): StepDrafts {
  const { log, copy } = passage.after;
  if (passage.entries.length === 0) return [];
  if (passage.action.do !== 'copy')
    return [
      { caption: `The copy shows the table as of ${log[copy?.until ?? 0]?.time}.`, focus: 'copy' },
    ];
  const ids = log.at(-1)?.ids ?? [];
  const changed = capitalize(ids.length > 0 ? ordersText(ids) : 'no order');
  return [{ caption: `${changed} changed in the cluster.`, focus: 'replica' }];
}

export const SHOP_EVENTS: Descriptions<ShopEvent, ShopView> = {
  'shop.statement': ({ view }) => `A client sends a statement at ${view.statement?.[0]}.`,
  'shop.apply': () => 'A replica applies the commit.',
  'shop.archive': ({ view }) => `The archive stores the ${view.log.at(-1)?.verb}.`,
  'shop.restore': ({ view }) =>
    `The restored copy has ${plural(view.copy?.orders.length ?? 0, 'order')}.`,
};
