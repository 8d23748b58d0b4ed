// Scenario: a range moves, and a client with a stale map sends a read to the previous server.

import { matching, oneOf, optional } from '../../../kit/play/action-schema.ts';
import { defineScenario, type Scenario } from '../../../kit/play/scenario.ts';
import { code, sentence } from '../../../kit/play/sentence.ts';
import { STORAGE } from '../../../kit/worlds/database/small-cluster.ts';
import { letterOf } from '../../../kit/worlds/nodes.ts';
import { holderIn, joiningIn, project, type RangesState } from './projection.ts';
import { narrate, RANGES_EVENTS } from './story.ts';
import { KEY, type RangesAction, type RangesEvent, RangesWorld } from './world.ts';

export const KEY_LENGTH_MAX = 8;

type RangesScenario = Scenario<RangesWorld, RangesAction, RangesState, RangesEvent>;

interface Options extends Pick<RangesScenario, 'id' | 'script' | 'opening' | 'prompt'> {
  /** If false, servers skip the ownership check, and a second client can write. */
  readonly checksMap: boolean;
}

function rangesScenario({ checksMap, ...rest }: Options): RangesScenario {
  return defineScenario({
    ...rest,
    create: (context) => new RangesWorld(context, checksMap),
    setUp: (world) => world.setUp(),
    actions: {
      read: {
        label: ({ key = KEY }) => `Client k reads ${key}`,
        fields: { key: optional(matching(new RegExp(`^[ -~]{1,${KEY_LENGTH_MAX}}$`))) },
      },
      write: `Client m writes ${KEY}`,
      move: {
        label: ({ to }) => `Move ${KEY} to ${letterOf(to)}`,
        fields: { to: oneOf(STORAGE) },
      },
    },
    initial: { ranges: [], cached: [], key: KEY, requests: [], read: undefined, value: 0 },
    project,
    narrate,
    prologue: () => [{ caption: rest.opening, code: 'summary' }],
    events: RANGES_EVENTS,
    buttons: ({ ranges, cached }) => [
      { action: { do: 'read' } },
      ...(checksMap ? [] : [{ action: { do: 'write' } } as const]),
      {
        action: { do: 'move', to: nextOf(holderIn(ranges)) },
        isSuggested: holderIn(cached) === holderIn(ranges) && !joiningIn(ranges),
      },
    ],
  });
}

/** Starts after the client has read once and the range has moved. */
export const ranges = rangesScenario({
  id: 'ranges',
  script: [{ do: 'read' }, { do: 'move', to: 12 }],
  opening: 'Nine keys are divided into three ranges on three servers.',
  prompt: sentence`The keys from ${code('ant')} to ${code(KEY)} have just moved from S1 to S2, but client k was not told. Let the client read ${code(KEY)}, or any other key.`,
  checksMap: true,
});

export const unchecked: RangesScenario = rangesScenario({
  id: 'unchecked',
  script: [{ do: 'write' }, { do: 'read' }],
  opening: 'These servers respond to every read without checking that they own the range.',
  prompt: () => unchecked.opening,
  checksMap: false,
});

/** Returns the next storage server, wrapping around. */
function nextOf(node: number): number {
  return STORAGE[(STORAGE.indexOf(node) + 1) % STORAGE.length] as number;
}
