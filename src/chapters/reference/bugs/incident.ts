// Replays an incident: one sequence of operator actions, run on the engine without a fix and with
// it. Both runs are recorded when the site is built (record-incidents.ts), so the page does not
// have to download two distributed databases for each figure.

import type { Context, MarkKind, Scenario } from '../../../kit/play/scenario.ts';

export interface ServerFrame {
  readonly status: 'leader' | 'follower' | 'down' | 'evicted' | 'waiting' | 'rejected';
  /** The part of the server's state that the incident is about. */
  readonly label: string;
}

/** A client request and its result. */
export interface RequestFrame {
  readonly request: string;
  readonly result: string;
  readonly verdict: 'correct' | 'unavailable' | 'wrong';
  /** The latency as a fraction of the full bar, where latency matters. */
  readonly bar?: number;
}

/** The state of one run after a step. */
export interface Frame {
  readonly servers: readonly ServerFrame[];
  readonly tail?: { readonly bytes: number; readonly bytesMax: number };
  /** All requests so far. */
  readonly requests: readonly RequestFrame[];
}

/** Describes a step, which is the same in both runs. */
export interface StepText {
  /** The label of the button that plays the step. */
  readonly action: string;
  readonly caption: string;
  readonly mark: MarkKind;
}

export interface IncidentStep extends StepText {
  readonly type: 'incident.step';
  readonly broken: Frame;
  readonly fixed: Frame;
}

export interface Incident {
  readonly id: string;
  /** The first step is the initial state. */
  readonly steps: readonly IncidentStep[];
}

type Replay = { readonly do: 'replay' };
export type IncidentScenario = Scenario<Context<IncidentStep>, Replay, IncidentStep, IncidentStep>;

export function incidentScenario({ id, steps }: Incident): IncidentScenario {
  const initial = steps[0] as IncidentStep;
  return {
    id,
    version: 1,
    seed: 1,
    script: [{ do: 'replay' }],
    create: (context) => context,
    apply({ trace }) {
      for (const step of steps.slice(1)) trace(step);
    },
    initial,
    project: (_state, { event }) => event,
    opening: [initial.caption],
    caption: ({ event, index }) => [event.caption, outcomeText(event, steps[index] ?? initial)],
    mark: ({ event }) => ({ kind: event.mark, label: event.action }),
    label: () => 'Replay',
    buttons: () => [],
    parse: (action) => ((action as Replay).do === 'replay' ? { do: 'replay' } : undefined),
  };
}

/** Compares the results of the step's request, if it made one. */
function outcomeText({ broken, fixed }: IncidentStep, previous: IncidentStep): string {
  if (fixed.requests.length === previous.fixed.requests.length) return '';
  const [before, after] = [broken, fixed].map(({ requests }) => requests.at(-1)?.result);
  return before === after
    ? ` Result in both runs: ${after}.`
    : ` Without the fix: ${before}. With the fix: ${after}.`;
}
