// The narration of two clusters on one timeline: their common cause, the key events of either one,
// and a comparison of the results.

import type { Recorded, WorldEvent } from '../../kit/engine.ts';
import type { Passage, StepDraft } from '../../kit/play/steps.ts';
import { captionOf } from '../../kit/text/caption.ts';
import { capitalize } from '../../kit/text/format.ts';
import { letterOf } from '../../kit/text/nodes.ts';
import type { RaftAction } from './actions.ts';
import { causeStep, isCause, keyEventOf } from './key-events.ts';
import { callIn, outcomeText, stepsAfter } from './narrate.ts';
import type { OperationView } from './projection/clients.ts';
import { leadersOf, type RaftState } from './projection/state.ts';
import { partsOf } from './situation.ts';

/** 0 is the left cluster, and 1 is the right. */
export type Side = 0 | 1;
export type PairEvent = WorldEvent & { readonly side: Side };

export interface PairState {
  readonly sides: readonly [RaftState, RaftState];
}

type PairPassage = Passage<RaftAction, PairState, PairEvent>;

export function narratePair(passage: PairPassage, names: readonly string[]): StepDraft[] {
  const { action, entries, after } = passage;
  // The action is applied to the right cluster last, so both show its effect from then on.
  const at = entries.find(({ event }) => event.side === 1 && isCause(action, event));
  const steps = stepsAfter(at && commonCause(passage, at), passage, (entry) => {
    if (entry.index <= (at?.index ?? -1)) return undefined;
    const { event } = entry;
    const { side } = event;
    const key = keyEventOf(entry, {
      stateBefore: (one) => passage.stateBefore(one).sides[side],
      stateAfter: (one) => passage.stateAfter(one).sides[side],
      describe: () => passage.describe(entry),
    });
    if (!key || event.type === 'client.return') return undefined;
    const caption = [`${capitalize(names[side] ?? '')}: `, ...captionOf(key.caption)];
    return { ...key, topic: `${side} ${key.topic}`, caption, focus: focusOn([side], key) };
  });
  const results = after.sides.map((state) => resultOf(action, state));
  const caption = results.map(([text], side) => `${capitalize(names[side] ?? '')}: ${text}.`);
  const focus = results.flatMap(([, ids], side) =>
    ids.length > 0 ? partsOf(ids).map((part) => `side-${side}-${part}`) : `side-${side}`,
  );
  return [...steps, { caption: caption.join(' '), focus, code: 'summary' }];
}

function commonCause(passage: PairPassage, at: Recorded<PairEvent>): StepDraft {
  const state = passage.stateAfter(at).sides[1];
  const step = causeStep(at, state, passage.describe(at));
  return { ...step, at, focus: focusOn([0, 1], step) };
}

function focusOn(sides: readonly Side[], { focus = [] }: StepDraft): string[] {
  return sides.flatMap((side) => [focus].flat().map((part) => `side-${side}-${part}`));
}

/** Describes the result in one cluster, and lists the nodes that the description is about. */
function resultOf(action: RaftAction, state: RaftState): [text: string, ids: number[]] {
  if (state.violation) return [`${state.violation.invariant} is violated`, []];
  const call = callIn(action, state);
  if (call)
    return [outcomeText(call) + (isStale(call, state) ? ' (a stale read)' : ''), [call.client]];
  const [leader] = leadersOf(state);
  if (!leader) return ['there is no leader', []];
  const leads = `${letterOf(leader.id)} leads term ${leader.term}`;
  const rival = state.nodes.find(
    ({ term, role }) => term > leader.term || role === 'pre-candidate',
  );
  if (!rival) return [leads, [leader.id]];
  const [conjunction, verb] =
    rival.term > leader.term ? ['but', 'has reached'] : ['and', 'is still in'];
  return [`${leads}, ${conjunction} ${letterOf(rival.id)} ${verb} term ${rival.term}`, [rival.id]];
}

/** Reports whether a read returned a value that an acknowledged put had already replaced. */
export function isStale(read: OperationView, { operations }: RaftState): boolean {
  const puts = operations.filter(({ call }) => call === 'put');
  const source = puts.findLastIndex(({ value }) => value === read.result);
  const newest = puts.findLastIndex(
    ({ outcome, returnedAtTicks = 0 }) =>
      outcome === 'ok' && returnedAtTicks <= read.invokedAtTicks,
  );
  return read.call === 'get' && read.outcome === 'ok' && source < newest;
}
