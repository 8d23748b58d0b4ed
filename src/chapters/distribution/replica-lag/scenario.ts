// Scenarios: each figure of the chapter runs one trial, with settings that the reader can change.

import { integer, oneOf } from '../../../kit/play/action-schema.ts';
import { type Context, defineScenario, type Scenario } from '../../../kit/play/scenario.ts';
import { withPhrases } from '../../../systems/raft/phrases.ts';
import { decisiveTrial } from './check.ts';
import { projectTrial, startOf, type TrialView } from './projection.ts';
import { nameOf, narrateTrial, TRIAL_EVENTS } from './story.ts';
import { type Settings, type Trial, TrialCluster, type TrialEvent } from './trial.ts';

export type TrialAction = ({ readonly do: 'set' } & Settings) | { readonly do: 'run' };

interface TrialWorld {
  readonly context: Context<TrialEvent>;
  settings: Settings;
  nowTicks: number;
}

export type TrialScenario = Scenario<TrialWorld, TrialAction, TrialView, TrialEvent>;

export const RUN: TrialAction = { do: 'run' };
export const set = ({ read, replicas, promote }: Settings): TrialAction => ({
  do: 'set',
  read,
  replicas,
  promote,
});

/** Returns the actions that set up a figure with some of its settings changed. */
export const setUp = ({ initial }: TrialScenario, changes: Partial<Settings>): TrialAction[] => [
  set({ ...initial.trial, ...changes }),
];

const DEFAULTS: Settings = { read: 'follower', replicas: 1, promote: 'B' };

/** @param choose selects the trial that a press runs. By default, it is the story of `first`. */
function scenarioOf(
  id: string,
  first: Trial,
  opening: string,
  choose?: (settings: Settings) => Trial,
): TrialScenario {
  return defineScenario({
    id,
    script: choose ? [set(first)] : [set(first), RUN],
    create: (context) => ({ context, settings: first, nowTicks: 0 }),
    actions: {
      set: {
        label: 'Change a setting',
        fields: {
          read: oneOf(['follower', 'leader', 'position', 'latest']),
          replicas: integer(1, 3),
          promote: oneOf(['B', 'C', 'longest']),
        },
      },
      run: choose ? 'Run the trials' : 'Run the trial',
    },
    apply(world, action) {
      if (action.do === 'set') world.settings = action;
      const { read, replicas, promote } = world.settings;
      const trial = { ...first, read, replicas, promote };
      const chosen = action.do === 'run' && choose ? choose(trial) : trial;
      const cluster = new TrialCluster(chosen, world.context, world.nowTicks);
      if (action.do === 'run') cluster.run();
      world.nowTicks = cluster.simulator.nowTicks;
    },
    isInVirtualTime: true,
    initial: startOf(first),
    project: projectTrial,
    opening,
    poster: () => 1,
    narrate: (passage) =>
      passage.action.do === 'run'
        ? withPhrases(passage, narrateTrial(passage))
        : [{ caption: opening, focus: 'node-100', code: 'nothing', motionMs: 0 }],
    events: TRIAL_EVENTS,
    nodeName: nameOf,
  });
}

export const reload = scenarioOf(
  'replica-lag',
  { ...DEFAULTS, story: 'reload' },
  'All three servers have Ann’s city, Oslo. She is about to change it to Rome, and then reload her profile.',
);

export const failover = scenarioOf(
  'failover',
  { ...DEFAULTS, story: 'failover' },
  'Ann now reads from the leader. If A crashes, B will replace it.',
);

export const partition = scenarioOf(
  'cap',
  { ...DEFAULTS, replicas: 2, story: 'partition' },
  'Bob reads Ann’s profile from C, in another data center. The network between the data centers is about to fail.',
);

export const configure = scenarioOf(
  'configure-replicas',
  { ...DEFAULTS, story: 'reload' },
  'Either follower may be the slower one. The figure plays the first trial that fails.',
  decisiveTrial,
);
