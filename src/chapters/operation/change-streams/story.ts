// The sentences that narrate the application and the consumer.

import type { Descriptions } from '../../../kit/events/description.ts';
import type { Passage, StepDraft, StepDrafts } from '../../../kit/play/steps.ts';
import { plural } from '../../../kit/ui/format.ts';
import { faultIn } from './trials.ts';
import { type Design, type Price, type SyncEvent, type SyncView, staleIn } from './world.ts';

type SyncPassage<A = unknown> = Passage<A, SyncView, SyncEvent>;

export function narrateChange(passage: SyncPassage): StepDrafts {
  const at = passage.find('sync.commit');
  if (!at) return [];
  const { log, isStreaming } = at.event.view;
  const [product, dollars] = log.flat().at(-1) as Price;
  const crash = passage.find('sync.crash');
  return [
    {
      caption: `The application commits a new price to the database: ${product} now costs $${dollars}.`,
      at,
      focus: `database-${product}`,
    },
    crash && {
      caption: isStreaming
        ? 'The application crashes, but its commit is already in the change log.'
        : 'The application crashes before its second write, the one to the cache.',
      at: crash,
      focus: 'application',
    },
    isStreaming && {
      caption: `The consumer reads commit ${log.length} from the log, and writes $${dollars} to the cache.`,
      at: passage.find('sync.apply'),
      focus: ['consumer', `cache-${product}`],
    },
    crash &&
      !isStreaming && {
        caption:
          'The application restarts with no record of the missing write, so it never retries.',
        at: passage.find('sync.restart'),
        focus: 'application',
      },
    !crash && !isStreaming && passage.stepAt('sync.cache', `cache-${product}`),
    comparison(passage),
  ];
}

export function narrateStream(passage: SyncPassage): StepDrafts {
  const count = passage.all('sync.save').length;
  return [
    passage.stepAt('sync.stream', 'consumer'),
    count > 0 && {
      caption: `The consumer reads ${plural(count, 'commit')} from the change log, and updates the cache.`,
      at: passage.all('sync.apply').at(-1),
      focus: ['log', 'consumer'],
      code: { name: 'read', at: passage.find('sync.stream') },
    },
    comparison(passage),
  ];
}

function comparison(passage: SyncPassage): StepDraft {
  const view = passage.after;
  const stale = staleIn(view);
  const [product, cached] = stale[0] ?? [];
  const actual = view.database.find(([name]) => name === product)?.[1];
  if (product)
    return {
      caption: `Customers see ${product} at $${cached} in the cache, and the database charges them $${actual}. Waiting will not fix it.`,
      focus: stale.flatMap(([name]) => [`database-${name}`, `cache-${name}`]),
      code: 'summary',
    };
  const caption = view.isStreaming
    ? `${passage.find('sync.crash') ? 'Despite the crash, the' : 'The'} cache matches the database, and the consumer has saved position ${view.saved}.`
    : 'Both writes succeeded, so the cache matches the database.';
  return { caption, focus: ['database', 'cache'], code: 'summary' };
}

export function narrateTrial(passage: SyncPassage<Design>): StepDrafts {
  const fault = faultIn(passage.entries);
  const success = `The mail service recognizes the repeated key (the ${passage.action.key}), so Ann has one email for each change.`;
  const crash = passage.find('sync.crash');
  const caption =
    passage.action.saves === 'after'
      ? 'For each commit, the consumer updates the cache, emails Ann, and then saves its position.'
      : 'For each commit, the consumer saves its position, and then updates the cache and emails Ann.';
  const work = { caption, at: crash?.index ?? passage.end, focus: 'consumer' };
  if (!crash) return [work, { caption: fault ?? success, focus: 'inbox' }];
  const { commit, view } = crash.event;
  const isSaved = view.saved === commit;
  return [
    work,
    {
      caption: isSaved
        ? `The consumer crashes after it has saved position ${commit}, but before it applies that commit.`
        : `The consumer crashes after an email for commit ${commit}, but before it saves position ${commit}.`,
      at: crash,
      focus: ['consumer', `commit-${commit}`],
    },
    {
      caption: `It restarts from its saved position, ${view.saved}, so it ${isSaved ? `skips commit ${commit}` : `receives commit ${commit} again`}.`,
      at: passage.end,
      focus: ['consumer', `commit-${commit}`],
    },
    {
      caption: fault
        ? `The crash makes the consumer ${isSaved ? 'skip' : 'repeat'} a commit, so ${fault}`
        : success,
      focus: 'inbox',
    },
  ];
}

export const SYNC_EVENTS: Descriptions<SyncEvent, SyncView> = {
  'sync.begin': ({ commit }) => `The change log has ${plural(commit, 'commit')}.`,
  'sync.commit': ({ commit }) => `The database logs the new price as commit ${commit}.`,
  'sync.cache': () => 'The application writes the same price to the cache.',
  'sync.crash': ({ view }) => `The ${view.down} crashes.`,
  'sync.restart': () => 'The crashed process restarts.',
  'sync.stream': () =>
    'The application stops writing to the cache. A consumer of the change log takes over that job.',
  'sync.apply': ({ commit }) => `The consumer applies a price from commit ${commit}.`,
  'sync.save': ({ commit }) => `The consumer saves position ${commit}.`,
};
