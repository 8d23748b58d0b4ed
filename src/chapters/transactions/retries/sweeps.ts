// A parameter sweep of committed increments and aborted attempts against think time.

import type { Recorded } from '../../../kit/engine.ts';
import type { Sweep, Values } from '../../../kit/sweep/sweep.ts';
import { type CrowdEvent, PROGRAMS, type Program, REQUEST_MS, RUN_MS } from './crowd.ts';
import { type CrowdAction, crowd, PROGRAM_NAMES, THINK_MS } from './scenario.ts';

const programAt = (index: number): Program => PROGRAMS[index] ?? 'pauses';

export function measureCrowd(entries: readonly Recorded<CrowdEvent>[]): Values {
  const { committed, refused, busyMs } = entries.reduce(crowd.project, crowd.initial);
  return { committed, refused, busy: Math.round((busyMs / RUN_MS) * 100) };
}

export const againstThinking: Sweep = {
  id: 'against-thinking',
  scenario: crowd,
  x: { id: 'thinkMs', label: 'think time in ms', values: THINK_MS },
  settings: [
    {
      id: 'program',
      label: 'Program',
      values: PROGRAMS.map((_, index) => index),
      initial: 0,
      show: (index) => PROGRAM_NAMES[programAt(index)],
    },
    {
      id: 'requestMs',
      label: 'Service time per request',
      values: REQUEST_MS,
      initial: REQUEST_MS[0],
      show: (ms) => `${ms} ms`,
    },
  ],
  measures: [
    { id: 'committed', label: 'increments per second', show: String },
    { id: 'refused', label: 'aborted attempts', show: String },
  ],
  asides: [{ id: 'busy', label: 'store busy', show: (share) => `${share}%` }],
  actions: ({ thinkMs = 0, program = 0, requestMs = REQUEST_MS[0] }): CrowdAction[] => [
    { do: 'run', thinkMs, program: programAt(program), requestMs },
  ],
  measure: measureCrowd,
};
