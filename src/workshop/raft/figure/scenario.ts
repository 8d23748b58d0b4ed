// Wraps a replay as a scenario, so that the standard player can step through it. The program is not
// rerun: the scenario's only action emits the recorded events, and then the verdict.

import { defineScenario, type Scenario } from '../../../kit/play/scenario.ts';
import { keySteps, type Passage, type StepDrafts } from '../../../kit/play/steps.ts';
import type { ClusterEvent } from '../sim/events.ts';
import { sentenceOf } from './event-text.ts';
import { initialServers, type Servers, serversAfter, withVariables } from './frames.ts';
import type { Recording } from './recording.ts';

/** The events that a summary prefers, if the judge has too few remarks. */
const WEIGHTS: Partial<Record<ClusterEvent['type'], number>> = {
  crash: 2,
  leads: 2,
  return: 1,
  call: 1,
};
const EVIDENCE_WEIGHT = 3;
const NOTE_WEIGHT = 4;

/** An event of the reader's cluster with the judge's remark on it, or the judge's verdict. */
type ReplayEvent =
  | {
      readonly type: 'recorded';
      readonly recorded: ClusterEvent;
      readonly note: string | undefined;
    }
  | { readonly type: 'verdict' };
type ReplayAction = { readonly do: 'replay' };
type Trace = (event: ReplayEvent) => void;

export function scenarioOf(replay: Recording): Scenario<Trace, ReplayAction, Servers, ReplayEvent> {
  const notes = new Map(replay.notes.map(({ event, message }) => [event, message]));

  /**
   * The judge's remarks tell the story, and the one on the divergence is always among them. A phrase
   * would hide a remark, so each appears together with its rows of the diagram.
   */
  function narrate(passage: Passage<ReplayAction, Servers, ReplayEvent>): StepDrafts {
    const steps = keySteps(passage, (entry) => {
      const { event, index } = entry;
      if (event.type === 'verdict') return undefined;
      const { recorded, note } = event;
      if (note) return { caption: note, weight: NOTE_WEIGHT + Number(index === replay.divergence) };
      const weight = replay.evidence.includes(index) ? EVIDENCE_WEIGHT : WEIGHTS[recorded.type];
      return weight ? { caption: passage.describe(entry), weight } : undefined;
    });
    return [...steps, { caption: replay.message }].map((step) => ({ ...step, motionMs: 0 }));
  }

  return defineScenario({
    id: 'your-cluster',
    script: [{ do: 'replay' }],
    create: ({ trace }) => trace,
    apply(trace) {
      for (const [index, recorded] of replay.events.entries())
        trace({ type: 'recorded', recorded, note: notes.get(index) });
      trace({ type: 'verdict' });
    },
    initial: initialServers(replay),
    project: (servers, { event, index }) =>
      event.type === 'verdict'
        ? servers
        : withVariables(serversAfter(servers, event.recorded), replay, index),
    opening: [
      replay.earlier.length > 0 ? 'The replay begins partway through the run. ' : '',
      replay.timedFrom === undefined
        ? 'Every message that arrives is shown, unless a note says otherwise. Most lost messages are not.'
        : 'Messages that only repeat earlier ones are not shown.',
    ],
    narrate,
    events: {
      recorded: ({ recorded, note }, { state }) => [
        ...sentenceOf(recorded, state),
        ...(note ? [` ${note}`] : []),
      ],
      verdict: () => replay.message,
    },
    actions: { replay: 'Replay' },
    buttons: () => [],
  });
}

/** Returns the index of the event whose line and data are shown at a cursor position. */
export function focusOf({ events, divergence }: Recording, cursor: number): number {
  return cursor > events.length ? (divergence ?? -1) : cursor - 1;
}
