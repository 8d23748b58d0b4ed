// Decides which unsynced data survives a power cut.
//
// Lost bytes read as zeros or as garbage. The engine's own random policy can also fill them with
// intact records from another file, but the workshop does not ask a store to detect those.

import { Random, type RestartOptions } from '../../kit/engine.ts';
import type { SurvivalPolicy } from './lives.ts';

type Policy = NonNullable<RestartOptions['policy']>;

export function crashPolicyOf(luck: SurvivalPolicy): Policy {
  if (luck === 'worst') return 'lose-all';
  if (luck === 'best') return 'keep-all';
  return luck === 'end' ? onlyTheEnd() : anyOutcome(new Random(luck));
}

/** Keeps only the end of each file, because a disk may write sectors in any order. */
function onlyTheEnd(): Policy {
  let end = 0;
  return {
    sizeBytes: (_file, _durableBytes, size) => (end = size),
    sector: (_file, offset, size) => (offset + size === end ? 'torn' : 'lost'),
    torn: (_file, _offset, size) => [size >>> 1, size],
  };
}

function anyOutcome(random: Random): Policy {
  return {
    entry: (_file, count) => random.below(count),
    sizeBytes: (_file, durableBytes, size) =>
      random.pick([size, size, durableBytes, random.between(durableBytes, size)]),
    sector: () => random.pick(['kept', 'kept', 'lost', 'torn'] as const),
    torn(_file, _offset, size) {
      const at = random.between(0, size);
      return random.chance(3, 4) ? [0, at] : [at, size];
    },
    fill(_file, _offset, into) {
      if (random.chance(1, 3)) into.set(random.bytes(into.length));
    },
  };
}
