// Numbers quoted on the page, from its own run.

import { resultOfRun } from '../../../kit/exercise/history.ts';
import { msText } from '../../../kit/worlds/time.ts';
import type { Phase } from './phases.ts';
import { onePut } from './scenario.ts';

const { state } = resultOfRun(onePut, onePut.script);

export const TIMES = Object.fromEntries(
  Object.entries(state.began).map(([phase, ticks]) => [phase, msText(ticks)]),
) as Readonly<Record<Phase, string>>;
