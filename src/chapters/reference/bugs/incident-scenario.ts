// Replays an incident: one sequence of operator actions, run on the engine without a fix and with
// it. Both runs are recorded when the site is built (record-incidents.ts), so the page does not
// have to download two distributed databases for each figure.

import { type Context, defineScenario, type Scenario } from '../../../kit/play/scenario.ts';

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
}

export interface IncidentStep extends StepText {
  readonly type: 'incident.step';
  readonly broken: Frame;
  readonly fixed: Frame;
}

export interface Incident {
  readonly id: string;
  readonly version: number;
  /** The first step is the initial state. */
  readonly steps: readonly IncidentStep[];
}

/** `next` plays one step, and `replay` plays all of them. */
type Replay = { readonly do: 'next' } | { readonly do: 'replay' };
type Playhead = Context<IncidentStep> & { played: number };
export type IncidentScenario = Scenario<Playhead, Replay, IncidentStep, IncidentStep>;

export function incidentScenario({ id, version, steps }: Incident): IncidentScenario {
  const [initial, ...later] = steps as [IncidentStep, ...IncidentStep[]];
  return defineScenario({
    id,
    version,
    script: later.map(() => ({ do: 'next' })),
    actions: { next: 'Replay', replay: 'Replay' },
    create: (context) => ({ ...context, played: 0 }),
    apply(playhead, action) {
      const played = action.do === 'next' ? later.slice(playhead.played, ++playhead.played) : later;
      for (const step of played) playhead.trace(step);
    },
    initial,
    project: (_state, { event }) => event,
    opening: initial.caption,
    narrate: (passage) =>
      passage.entries.slice(-1).map((last) => ({
        caption: last.event.caption + outcomeText(last.event, passage.stateBefore(last)),
        focus: changedParts(last.event, passage.stateBefore(last)),
      })),
    events: { 'incident.step': ({ caption }) => caption },
    buttons: () => [],
  });
}

/** Returns the step's request if it made one, or else the servers that it changed in either run. */
function changedParts(step: IncidentStep, previous: IncidentStep): string[] {
  if (step.fixed.requests.length > previous.fixed.requests.length) return ['latest-request'];
  return (['broken', 'fixed'] as const).flatMap((run) =>
    step[run].servers.flatMap(({ status, label }, index) => {
      const before = previous[run].servers[index];
      return status === before?.status && label === before.label ? [] : [`node-${index + 1}`];
    }),
  );
}

/** Compares the results of the step's request, if it made one. */
function outcomeText({ broken, fixed }: IncidentStep, previous: IncidentStep): string {
  if (fixed.requests.length === previous.fixed.requests.length) return '';
  const [before, after] = [broken, fixed].map(({ requests }) => requests.at(-1)?.result);
  return before === after
    ? ` Result in both runs: ${after}.`
    : ` Without the fix: ${before}. With the fix: ${after}.`;
}
