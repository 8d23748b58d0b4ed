// Wraps a recorded run of the reader's program as a scenario, so that the standard player can step
// through it. The program is not rerun: the scenario's only action emits the recorded events.

import { defineScenario, type Scenario } from '../../../kit/play/scenario.ts';
import type { RecordedRun } from '../recorded-run.ts';
import { NOT_STARTED, project, type RunEvent, type RunState } from './projection.ts';
import { narrate, PROGRAM_EVENTS } from './story.ts';

type Replay = { readonly do: 'replay' };
type Trace = (event: RunEvent) => void;

export function scenarioOf(run: RecordedRun): Scenario<Trace, Replay, RunState, RunEvent> {
  return defineScenario({
    id: 'your-run',
    script: [{ do: 'replay' }],
    actions: { replay: 'Replay' },
    create: ({ trace }) => trace,
    apply(trace) {
      for (const { event, line } of run) trace(line === undefined ? event : { ...event, line });
    },
    initial: NOT_STARTED,
    project,
    opening: 'An empty disk, and your program.',
    narrate,
    events: PROGRAM_EVENTS,
    buttons: () => [],
    poster: (entries) => momentOf(entries.map(({ event }) => event.type)),
  });
}

/** Returns the initial cursor position: the last power cut, or else the last operation. */
function momentOf(types: readonly string[]): number {
  const powerCut = types.lastIndexOf('power.cut');
  return powerCut < 0 ? types.length - 1 : powerCut + 1;
}
