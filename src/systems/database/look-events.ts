// Descriptions of the `look.*` events, which the database's world emits (world.ts).

import type { Descriptions } from '../../kit/events/description.ts';
import { letterOf } from '../../kit/text/nodes.ts';
import { keysText } from './key-range.ts';
import type { LookEvent } from './world.ts';

export const LOOK_EVENTS: Descriptions<LookEvent> = {
  'look.map'({ version, ranges }) {
    const parts = ranges.map(
      (range) =>
        `${keysText(range)} on ${range.copies.map(({ node }) => letterOf(node)).join(', ')}`,
    );
    return `The range map at version ${version}: ${parts.join('; ')}.`;
  },
  'look.floor': ({ floor }) =>
    `Reads before version ${floor} are no longer allowed, so storage servers can discard older values.`,
  'look.drained': ({ nodes }) =>
    nodes.length === 0
      ? 'No storage server is draining.'
      : `Draining: ${nodes.map(letterOf).join(', ')}.`,
  'look.followed': ({ version }, { who }) =>
    `${who} advances to version ${version}, with no new writes for its ranges.`,
  'look.oldest': ({ version }, { who }) => `${who} discards all versions before ${version}.`,
  'look.copies'({ copies }, { who }) {
    const replicas = copies
      .filter(({ until }) => until === undefined)
      .map((copy) =>
        copy.copiedTo === undefined
          ? keysText(copy)
          : `${keysText(copy)} (copied up to ${copy.copiedTo || 'nothing yet'})`,
      );
    return `${who} has ${replicas.join('; ') || 'no ranges'}.`;
  },
  'look.load': ({ perSecond }) =>
    perSecond === 0
      ? 'Clients stop starting transactions.'
      : `Clients start ${perSecond} transactions per second.`,
};
