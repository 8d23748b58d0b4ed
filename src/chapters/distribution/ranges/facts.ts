// The runs that the page's cues play, and the numbers that it quotes without a figure.

import { crc32, utf8 } from '../../../kit/engine.ts';
import { BALANCED } from './moving/check.ts';
import type { LoadName } from './moving/load.ts';
import { moving } from './moving/scenario.ts';
import type { MovingAction } from './moving/world.ts';

export const READ = { do: 'read' } as const;
export const MOVE = { do: 'move', to: 12 } as const;
export const BUSY_MOVE = { ...MOVE, hasTraffic: true } as const;

export const SPLIT_AT_EEL = { do: 'split', key: 'eel' } as const;
export const AFTER_SPLIT: readonly MovingAction[] = [...moving.script, SPLIT_AT_EEL];

/** Balances the ranges, and then switches to another workload. */
export function switchTo(load: LoadName) {
  return { of: moving, given: BALANCED, play: { do: 'load', load } as const };
}

const HASHES = Array.from({ length: 10_000 }, (_, number) => crc32(utf8(`user/${number}`)));

/** The percentage of keys that move under modulo hashing when a fourth server is added. */
export const MOVED_BY_MODULO = Math.round(
  (HASHES.filter((hash) => hash % 3 !== hash % 4).length / HASHES.length) * 100,
);
