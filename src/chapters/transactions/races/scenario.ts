// Scenarios: two requests that run the same program, in an order that the reader chooses.

import { integer, oneOf } from '../../../kit/play/action-schema.ts';
import { defineScenario, type Scenario } from '../../../kit/play/scenario.ts';
import { NAMES, PROGRAMS, programOf, type RaceId } from './programs.ts';
import { isOver, type RaceEvent, RaceRun, type RaceView } from './run.ts';
import { narrateTurns } from './story.ts';

export type RaceAction =
  | { readonly do: 'begin'; readonly repair: string }
  | { readonly do: 'step'; readonly client: number }
  | { readonly do: 'overlap' };

interface RaceWorld {
  run: RaceRun;
  readonly trace: (event: RaceEvent) => void;
}

const STOPPED: Readonly<Record<string, string>> = {
  waiting: 'The statement is waiting for a lock.',
  committed: 'The transaction has committed.',
  'rolled back': 'The transaction has rolled back.',
};

export const begin = (repair: string): RaceAction => ({ do: 'begin', repair });
export const step = (client: number): RaceAction => ({ do: 'step', client });
export const overlap = (repair: string): RaceAction[] => [begin(repair), { do: 'overlap' }];

function scenarioOf(race: RaceId): Scenario<RaceWorld, RaceAction, RaceView, RaceEvent> {
  const ideaOf = ({ repair }: RaceView): string => programOf(race, repair).idea;
  const initial = new RaceRun(race, 'None').view;

  function restart(world: RaceWorld, repair: string): void {
    world.run = new RaceRun(race, repair);
    world.trace({ type: 'race.begin', view: world.run.view });
  }

  return defineScenario({
    id: `race-${race}`,
    script: [begin('None')],
    actions: {
      begin: {
        label: ({ repair }) => `Repair: ${repair}`,
        fields: { repair: oneOf(Object.keys(PROGRAMS[race])) },
      },
      step: {
        label: ({ client }) => `Advance ${NAMES[client]}`,
        fields: { client: integer(0, 1) },
      },
      overlap: 'Overlap',
    },
    create: ({ trace }) => ({ run: new RaceRun(race, 'None'), trace }),
    apply(world, action) {
      if (action.do === 'begin') return restart(world, action.repair);
      const { view } = world.run;
      const hasStarted = view.clients.some(({ status }) => status !== 'ready');
      if (action.do === 'step' ? isOver(view) : hasStarted) restart(world, view.repair);
      const { run, trace } = world;
      const advance = (client: number): void => {
        for (const event of run.step(client)) trace(event);
      };
      if (action.do === 'step') return advance(action.client);
      // Each request runs its first statement, and then each runs to its end.
      for (const client of NAMES.keys()) advance(client);
      for (const client of NAMES.keys()) while (run.canStep(client)) advance(client);
    },
    buttons: (view) => [
      { action: { do: 'overlap' } },
      ...view.clients.map(({ status }, client) => ({
        action: step(client),
        unavailable: isOver(view) ? undefined : STOPPED[status],
      })),
    ],
    initial,
    project: (_, { event }) => event.view,
    opening: ideaOf(initial),
    prompt: `${ideaOf(initial)} Press “Overlap”.`,
    narrate: (passage) =>
      passage.action.do === 'begin'
        ? [{ caption: ideaOf(passage.after), focus: 'program', code: 'setting' }]
        : narrateTurns(race, passage),
    events: {
      'race.begin': ({ view }) => ideaOf(view),
      'race.statement': ({ client, phrase }) => `${NAMES[client]} ${phrase}.`,
    },
  });
}

export const lostUpdateRace = scenarioOf('lost-update');
export const duplicateRace = scenarioOf('duplicate');
