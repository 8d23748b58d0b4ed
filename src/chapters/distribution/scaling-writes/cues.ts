// The runs that the page's cues play. The load tests are slow, so the build checks the cues against
// recorded results.

import { recorded } from '../../../kit/recorded.ts';
import { cacheResults, TRIALS } from './results.ts';
import { scaling } from './scenario.ts';
import { PATHS } from './series.ts';
import { measure } from './trial.ts';

cacheResults(recorded('scaling-writes/load-tests', () => TRIALS.map((trial) => measure(trial))));

export function testOf(path: string, servers: number) {
  return { do: 'measure', line: PATHS.findIndex(({ name }) => name === path), servers };
}

/** Changes the path of the largest cluster, after the paths that precede it. */
export function cueOf(path: string) {
  const play = testOf(path, 24);
  const given = PATHS.slice(0, play.line).map(({ name }) => testOf(name, 24));
  return { of: scaling, given, play };
}
