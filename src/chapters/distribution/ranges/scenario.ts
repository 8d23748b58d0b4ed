// Scenarios: a range moves while clients use it, on servers with and without the ownership check.

import { boolean, integer, matching, oneOf, optional } from '../../../kit/play/action-schema.ts';
import { defineScenario, type Scenario } from '../../../kit/play/scenario.ts';
import { letterOf } from '../../../kit/text/nodes.ts';
import { STORAGE } from '../../../systems/database/small-cluster.ts';
import { existingKey, KEY, KEYS, rangeName } from './keys.ts';
import { ownerOf, project, type RangesState } from './projection.ts';
import { narrate, RANGES_EVENTS } from './story.ts';
import { type RangesAction, type RangesEvent, RangesWorld } from './world.ts';

export const KEY_LENGTH_MAX = 8;

type RangesScenario = Scenario<RangesWorld, RangesAction, RangesState, RangesEvent>;

interface Options
  extends Pick<RangesScenario, 'id' | 'script' | 'setupCount' | 'opening' | 'prompt'> {
  /** If false, servers skip the ownership check, and the reader supplies the traffic. */
  readonly checksMap: boolean;
}

function rangesScenario({ checksMap, ...rest }: Options): RangesScenario {
  const key = optional(oneOf(KEYS));
  return defineScenario({
    ...rest,
    version: 2,
    create: (context) => new RangesWorld(context, checksMap),
    setUp: (world) => world.setUp(),
    actions: {
      read: {
        label: ({ key = KEY }) => `Client k reads ${key}`,
        fields: { key: optional(matching(new RegExp(`^[ -~]{1,${KEY_LENGTH_MAX}}$`))) },
      },
      write: { label: ({ key = KEY }) => `Client m writes ${key}`, fields: { key } },
      move: {
        label: ({ key = KEY, to }) => `Move ${rangeName(key)} to ${letterOf(to)}`,
        fields: {
          key,
          to: oneOf(STORAGE),
          hasTraffic: optional(boolean),
          events: optional(integer(1)),
        },
      },
    },
    shorten: (action, events) => (action.do === 'move' ? { ...action, events } : undefined),
    atOnce: (action) => action.do !== 'move',
    keepsPace: (action) => action.do === 'move',
    initial: { owners: [], cached: [0, 0, 0], stores: {}, key: KEY, requests: [] },
    project,
    narrate,
    prologue: () => [{ caption: rest.opening, code: 'summary' }],
    events: RANGES_EVENTS,
    buttons(state) {
      const { joining } = state;
      const key = existingKey(state.key);
      const to = joining?.node ?? nextOf(ownerOf(state));
      const move = {
        label: joining && 'Finish the move',
        action: { do: 'move', key: joining?.key ?? key, to, hasTraffic: checksMap },
      } as const;
      if (checksMap) return [move];
      return [{ action: { do: 'read', key } }, { action: { do: 'write', key } }, move];
    },
  });
}

/** Starts after client k has cached the location of every range. */
export const ranges = rangesScenario({
  id: 'ranges',
  script: ['hen', 'eel', KEY].map((key) => ({ do: 'read', key })),
  setupCount: 3,
  opening: 'Nine keys are divided into three ranges on three servers.',
  prompt:
    'Client k reads from S1, and has cached the range map. Move a range to an empty place, and press a stored key to read it during the move.',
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
