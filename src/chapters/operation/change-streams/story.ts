// The sentences that narrate the application and the consumer.

import type { Recorded } from '../../../kit/engine.ts';
import type { Descriptions } from '../../../kit/events/description.ts';
import type { Passage, StepDraft, StepDrafts } from '../../../kit/play/steps.ts';
import { plural } from '../../../kit/text/format.ts';
import { faultIn } from './trials.ts';
import { type Design, type SyncEvent, type SyncView, staleIn } from './world.ts';

type SyncPassage<A = unknown> = Passage<A, SyncView, SyncEvent>;
type Entry = Recorded<SyncEvent>;

/** The time in which a card makes one trip. */
const TRIP_MS = 1500;
const ARRIVALS: readonly unknown[] = ['sync.commit', 'sync.cache', 'sync.apply'];

const teaIn = (prices: SyncView['cache']): string => `$${new Map(prices).get('tea')}`;

/** Reports whether a committed price is still on its way to the cache. */
export const isUnfinished = ({ writes, isStreaming, saved, log }: SyncView): boolean =>
  isStreaming ? saved < log.length : writes?.[1]?.stage === 'pending';

export function narrateWrites(passage: SyncPassage): StepDrafts {
  const steps = passage.entries.flatMap((at) => stepAt(passage, at) ?? []);
  const last = passage.entries.at(-1);
  // A kill can end an action between two steps.
  if (steps.at(-1)?.at !== last || !last)
    return [...steps, last && { caption: passage.describe(last), code: 'summary', motionMs: 0 }];
  return [...steps.slice(0, -1), { ...steps.at(-1), ...resultOf(passage) }];
}

/** Returns the step that ends with this event, if any. */
function stepAt(passage: SyncPassage, at: Entry): StepDraft | undefined {
  const { type, view } = at.event;
  const next = passage.slice(at.index + 1).entries[0]?.event.type;
  if (type === 'sync.commit' || type === 'sync.cache') return writeStep(passage, at);
  if (type === 'sync.stream')
    return { caption: passage.describe(at), at, name: 'Switch', focus: 'consumer', isDetail: true };
  if (type === 'sync.restart') return passage.stepAt(at, 'application', 'Restart');
  if (type === 'sync.save' && next !== 'sync.apply') {
    const start = passage.find('sync.read', ({ index }) => index < at.index);
    const work = passage.slice(start?.index ?? passage.first, at.index + 1);
    return {
      caption: `The consumer ${view.down ? 'is still running, and ' : ''}copies ${teaIn(view.cache)} from the change log to the cache.`,
      ...consuming(work, 'A consumer applies the change log'),
      at,
      name: 'Apply',
      code: start ? { name: 'read', at: start } : 'summary',
    };
  }
  if (type !== 'sync.crash' || ARRIVALS.includes(next)) return undefined;
  const caption =
    view.writes?.[1]?.stage === 'lost'
      ? 'The application dies, and its pending write to the cache is lost with its memory.'
      : 'The application dies with no write pending.';
  return { caption, at, name: 'Kill', focus: 'application' };
}

function writeStep(passage: SyncPassage, at: Entry): StepDraft {
  const { type, view, commit } = at.event;
  const sent = passage.slice(passage.first, at.index).entries.at(-1);
  const store = type === 'sync.commit' ? 'database' : 'cache';
  const trip = `${teaIn(view[store])} to the ${store}`;
  const effect = store === 'cache' ? 'so both systems agree' : `which logs it as commit ${commit}`;
  const subject = store === 'cache' ? 'The second write' : 'A new price';
  const legs = view.down ? [sent] : [sent, at];
  return {
    caption: `${view.down ? 'Before it died, the application sent' : 'The application writes'} ${trip}, ${effect}.`,
    phrase: view.down ? 'The write in flight still travels' : `${subject}: ${trip}`,
    name: store === 'cache' ? 'Write' : 'Commit',
    at,
    legs,
    motionMs: legs.length * TRIP_MS,
    focus: store,
  };
}

/** Returns the motion of the consumer's work, in which a card travels before each write. */
function consuming({ entries, end }: SyncPassage, phrase: string): Partial<StepDraft> {
  const legs = entries.filter((_, index) => entries[index + 1]?.event.type === 'sync.apply');
  const motionMs = Math.min(legs.length, 3) * 1.5 * TRIP_MS;
  return { at: end, legs, motionMs, phrase: legs[0] && phrase, focus: 'consumer' };
}

function resultOf(passage: SyncPassage): StepDraft {
  const { after } = passage;
  const [paid, seen] = [teaIn(after.database), teaIn(after.cache)];
  if (isUnfinished(after))
    return {
      caption: after.isStreaming
        ? `Paused after the commit of ${paid}: the cache lacks that price, but the change log has it. Now kill the application.`
        : `Paused between the writes of ${paid}: the database has it, but the cache’s write is only in memory. Now kill the application.`,
    };
  const design = after.isStreaming ? 'With a change stream, the' : 'The';
  const start = passage.find('sync.crash') ? 'Despite the kill, the' : design;
  const reason = after.isStreaming
    ? 'the consumer gets every commit from the log'
    : 'no write was lost';
  const caption =
    staleIn(after).length > 0
      ? `The application restarts with no record of the missing write. Customers see ${seen} and pay ${paid}, and waiting will not fix it.`
      : `${start} cache matches the database, because ${reason}.`;
  return { caption, focus: ['database', 'cache'] };
}

export function narrateTrial(passage: SyncPassage<Design>): StepDrafts {
  const fault = faultIn(passage.entries);
  const success = `The mail service recognizes the repeated key (the ${passage.action.key}), so Ann has one email for each change.`;
  const crash = passage.find('sync.crash');
  const caption =
    passage.action.saves === 'after'
      ? 'For each commit, the consumer updates the cache, emails Ann, and then saves its position.'
      : 'For each commit, the consumer saves its position, and then updates the cache and emails Ann.';
  const phrase = `The consumer saves each position ${passage.action.saves === 'after' ? 'last' : 'first'}`;
  const work = { caption, ...consuming(passage.slice(passage.first, crash?.index), phrase) };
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
      ...consuming(passage.slice(crash.index + 1), 'The consumer resumes from its saved position'),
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
  'sync.send': () => 'The application sends a write.',
  'sync.commit': ({ commit }) => `The database logs the new price as commit ${commit}.`,
  'sync.cache': () => 'The cache stores the same price.',
  'sync.crash': ({ view }) => `The ${view.down} crashes.`,
  'sync.restart': () => 'The crashed process restarts.',
  'sync.stream': () =>
    'The application stops writing to the cache. A consumer of the change log takes over that job.',
  'sync.read': () => 'The consumer reads the commits after its saved position.',
  'sync.apply': ({ commit }) => `The consumer applies a price from commit ${commit}.`,
  'sync.save': ({ commit }) => `The consumer saves position ${commit}.`,
};
