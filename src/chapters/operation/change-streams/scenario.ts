// Scenarios: an application that the reader kills, and a consumer that crashes between
// applying a commit and saving its position.

import { integer, oneOf, optional } from '../../../kit/play/action-schema.ts';
import {
  type Context,
  type Cut,
  defineScenario,
  type Scenario,
} from '../../../kit/play/scenario.ts';
import { isUnfinished, narrateTrial, narrateWrites, SYNC_EVENTS } from './story.ts';
import { type Commits, firstFailure, runTrial, SALE } from './trials.ts';
import { type Design, KEYS, type SyncEvent, type SyncView, SyncWorld, staleIn } from './world.ts';

export type WriteAction =
  | { readonly do: 'change'; readonly count: number }
  | { readonly do: 'stream' }
  /** Kills the application. A card in flight has made `offset` percent of its trip. */
  | (Cut & { readonly offset?: number });
export type TrialAction = { readonly do: 'trial' } & Design;
type TrialScenario = Scenario<Context<SyncEvent>, TrialAction, SyncView, SyncEvent>;

export const CHANGE_TWICE: WriteAction = { do: 'change', count: 2 };
export const CHANGE: WriteAction = { do: 'change', count: 1 };
export const FINISH: WriteAction = { do: 'change', count: 0 };
export const KILL: WriteAction = { do: 'cut' };
export const STREAM: WriteAction = { do: 'stream' };
export const trialWith = (saves: Design['saves'], key: Design['key'] = 'none'): TrialAction => ({
  do: 'trial',
  saves,
  key,
});

const SHARED = {
  initial: new SyncWorld({ seed: 1, trace: () => {} }).view,
  project: (_: SyncView, { event }: { event: SyncEvent }) => event.view,
  events: SYNC_EVENTS,
};

const TEA_DOLLARS = ['12', '14', '17', '19'];
const CHANGE_LABELS = ['Continue', 'Change the price', 'Change the price twice'];

export const dualWrite = defineScenario<SyncWorld, WriteAction, SyncView, SyncEvent>({
  ...SHARED,
  id: 'dual-write',
  version: 2,
  actions: {
    change: { label: ({ count }) => `${CHANGE_LABELS[count]}`, fields: { count: integer(0, 2) } },
    cut: { label: 'Kill the application', fields: { offset: optional(integer(0, 99)) } },
    stream: 'Use a change stream',
  },
  create: (context) => new SyncWorld(context),
  apply(world, action) {
    world.finish();
    if (action.do !== 'change') return world.startStream();
    for (const dollars of TEA_DOLLARS.slice(world.view.log.length).slice(0, action.count)) {
      world.finish();
      world.changePrice(['tea', dollars]);
    }
  },
  cutPower: (world) => world.killApplication(),
  buttons(view) {
    const isOpen = isUnfinished(view);
    const change = view.log.length === 0 && !view.isStreaming ? CHANGE_TWICE : CHANGE;
    const whyFull =
      isOpen || view.log.length < TEA_DOLLARS.length
        ? undefined
        : 'The figure has no more prices. Start over to change them again.';
    const unavailable = view.down ? 'The application is down.' : whyFull;
    const needsStream = !view.isStreaming && staleIn(view).length > 0;
    return [
      { action: KILL, kind: 'fault', unavailable, isSuggested: isOpen },
      { action: isOpen ? FINISH : change, unavailable, isSuggested: !needsStream },
      {
        action: STREAM,
        unavailable: view.isStreaming ? 'The consumer is already running.' : undefined,
        isSuggested: needsStream,
      },
    ];
  },
  opening:
    'The application writes each new price of tea to the database, and then to the cache. You can kill it at any moment.',
  narrate: narrateWrites,
});

/** The third step is the first half of the second commit. */
export const redelivery = trialScenario('redelivery', [[['tea', '8']], [['mug', '12']]], () => 3);

/** If no trial fails, this one crashes between the two emails of one commit. */
export const emails = trialScenario(
  'emails',
  SALE,
  (design) => firstFailure(design)?.crashStep ?? 3,
);

function trialScenario(
  id: string,
  commits: Commits,
  crashStepOf: (design: Design) => number,
): TrialScenario {
  const opening =
    'The consumer must put each price from the log in the cache, and email it to Ann once.';
  return defineScenario({
    ...SHARED,
    id,
    script: [trialWith('after')],
    actions: {
      trial: {
        label: ({ saves, key }) => `Save ${saves} applying; key: ${key}`,
        fields: { saves: oneOf(['before', 'after']), key: oneOf(KEYS) },
      },
    },
    create: (context) => context,
    apply(context, design) {
      const world = new SyncWorld(context);
      world.prepare(commits);
      world.emit('begin');
      runTrial(world, design, crashStepOf(design));
    },
    opening,
    prompt: opening,
    poster: () => 1,
    narrate: narrateTrial,
  });
}
