// Scenarios: an application that crashes between two writes, and a consumer that crashes between
// applying a commit and saving its position.

import { boolean, oneOf, optional } from '../../../kit/play/action-schema.ts';
import { type Context, defineScenario, type Scenario } from '../../../kit/play/scenario.ts';
import { narrateChange, narrateStream, narrateTrial, SYNC_EVENTS } from './story.ts';
import { type Commits, firstFailure, runTrial, SALE } from './trials.ts';
import {
  type Design,
  KEYS,
  type Price,
  type SyncEvent,
  type SyncView,
  SyncWorld,
  staleIn,
} from './world.ts';

export type WriteAction =
  | { readonly do: 'change'; readonly crashes: boolean; readonly product?: string }
  | { readonly do: 'stream' };
export type TrialAction = { readonly do: 'trial' } & Design;
type TrialScenario = Scenario<Context<SyncEvent>, TrialAction, SyncView, SyncEvent>;

export const CRASH: WriteAction = { do: 'change', crashes: true };
export const CHANGE: WriteAction = { do: 'change', crashes: false };
export const STREAM: WriteAction = { do: 'stream' };
export const trialWith = (saves: Design['saves'], key: Design['key'] = 'none'): TrialAction => ({
  do: 'trial',
  saves,
  key,
});

/** The price of tea changes only once, so no later write corrects it. */
const PRICES: readonly Price[] = [
  ['tea', '14'],
  ['mug', '17'],
  ['pot', '35'],
  ['mug', '19'],
];

const SHARED = {
  initial: new SyncWorld({ seed: 1, trace: () => {} }).view,
  project: (_: SyncView, { event }: { event: SyncEvent }) => event.view,
  events: SYNC_EVENTS,
};

export const dualWrite = defineScenario<SyncWorld, WriteAction, SyncView, SyncEvent>({
  ...SHARED,
  id: 'dual-write',
  actions: {
    change: {
      label: ({ crashes }) => (crashes ? 'Change a price and crash' : 'Change a price'),
      fields: { crashes: boolean, product: optional(oneOf(PRICES.map(([product]) => product))) },
    },
    stream: 'Use a change stream',
  },
  create: (context) => new SyncWorld(context),
  apply(world, action) {
    const price = PRICES[world.view.log.length];
    if (action.do === 'stream') world.startStream();
    else if (price) world.changePrice([action.product ?? price[0], price[1]], action.crashes);
  },
  buttons(view) {
    const unavailable =
      view.log.length < PRICES.length
        ? undefined
        : 'The figure has no more prices. Start over to change them again.';
    return [
      { action: CRASH, kind: 'fault', unavailable },
      { action: CHANGE, unavailable },
      {
        action: STREAM,
        unavailable: view.isStreaming ? 'The consumer is already running.' : undefined,
        isSuggested: staleIn(view).length > 0,
      },
    ];
  },
  opening: 'The application writes each new price twice: to the database, and then to the cache.',
  narrate: (passage) =>
    passage.action.do === 'stream' ? narrateStream(passage) : narrateChange(passage),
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
