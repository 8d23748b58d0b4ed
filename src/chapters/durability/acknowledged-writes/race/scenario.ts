// The scenario of the race between the three sync modes.

import { defineScenario } from '../../../../kit/play/scenario.ts';
import { plural } from '../../../../kit/text/format.ts';
import { NO_RACE, projectRace, type RaceState } from './projection.ts';
import { narrate } from './story.ts';
import { MODES, type RaceAction, type RaceEvent, RaceWorld } from './world.ts';

const OPENING = 'These three stores differ only in their sync mode.';

export const syncRace = defineScenario<RaceWorld, RaceAction, RaceState, RaceEvent>({
  id: 'sync-race',
  actions: { race: 'Start the race', cut: 'Cut the power' },

  create: (context) => new RaceWorld(context),
  cutPower: (world) => world.cutPower(),
  keepsPace: (action) => action.do === 'race',
  // Each step sets its own duration, so the rate only selects virtual time.
  isInVirtualTime: true,

  initial: NO_RACE,
  project: projectRace,

  opening: OPENING,
  prompt: `${OPENING} Start the race, and cut the power whenever you like.`,
  narrate,
  systemOf: ({ event, node }) =>
    /^(race|power)\./.test(event.type) ? undefined : `sync ${MODES[node]}`,
  events: {
    'race.start': () => 'The clients start to send orders.',
    'client.arrive': ({ client }) => `An order from client ${client + 1} arrives.`,
    'client.answer': ({ client }) => `The store acknowledges the order from client ${client + 1}.`,
    'client.check': ({ lost }) =>
      `The recovered store lacks ${plural(lost, 'acknowledged order')}.`,
  },

  buttons: ({ phase }) => [
    { action: { do: 'race' }, unavailable: phase === 'ready' ? undefined : 'The race has begun.' },
    {
      action: { do: 'cut' },
      kind: 'fault',
      isSuggested: true,
      unavailable: phase === 'racing' ? undefined : 'Start a race first.',
    },
  ],
});
