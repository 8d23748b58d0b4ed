// Scenario: a database described by seven design decisions. The script makes FerrisDB's choices.
// The reader changes them one at a time, and each change runs an experiment on the engine.

import type { Recorded } from '../../../kit/engine.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import type { Context, Scenario } from '../../../kit/play/scenario.ts';
import {
  type Choices,
  DECISIONS,
  type Decision,
  type DecisionId,
  FERRIS,
  optionText,
} from './products.ts';
import { tryOut } from './trials.ts';

export interface DecideAction {
  readonly do: 'decide';
  readonly decision: DecisionId;
  readonly option: string;
}

export interface DecisionEvent {
  readonly type: 'decision.tried';
  readonly decision: DecisionId;
  readonly option: string;
  /** The result of the experiment. */
  readonly says: string;
}

export interface DecisionState {
  readonly choices: Partial<Choices>;
  readonly last: DecisionEvent | undefined;
}

type Tell = Context<DecisionEvent>['trace'];

const decide = (decision: DecisionId, option: string): DecideAction => ({
  do: 'decide',
  decision,
  option,
});

export const decisionOf = (id: DecisionId) => DECISIONS.find((one) => one.id === id) as Decision;

/** Reports whether all seven decisions have been made. */
export function isWhole(choices: Partial<Choices>): choices is Choices {
  return DECISIONS.every(({ id }) => choices[id] !== undefined);
}

export const decisions: Scenario<Tell, DecideAction, DecisionState, DecisionEvent> = {
  id: 'decisions',
  version: 1,
  seed: 1,
  script: DECISIONS.map(({ id }) => decide(id, FERRIS.choices[id])),
  create: ({ trace }) => trace,
  apply(trace, { decision, option }) {
    const says = tryOut(decision, option as never);
    trace({ type: 'decision.tried', decision, option, says });
  },
  initial: { choices: {}, last: undefined },
  project: ({ choices }, { event }) => ({
    choices: { ...choices, [event.decision]: event.option },
    last: event,
  }),
  opening: ['Seven decisions define a database. None has been made yet.'],
  caption,
  posed: () => [
    'These are FerrisDB’s seven choices. Select another option, such as B-tree, to see what it costs.',
  ],
  mark: ({ event }) => ({ kind: 'fork', label: textOf(event) }),
  label: (action) => textOf(action),
  buttons: () => [],
  parse(given) {
    const { do: verb, decision, option } = given as Record<string, unknown>;
    const known = DECISIONS.find(({ id }) => id === decision);
    if (verb !== 'decide' || known === undefined || typeof option !== 'string') return undefined;
    return Object.hasOwn(known.options, option) ? decide(known.id, option) : undefined;
  },
};

function textOf({ decision, option }: Pick<DecideAction, 'decision' | 'option'>): string {
  const known = decisionOf(decision);
  const text = optionText(known, option);
  return `${known.question} ${text.charAt(0).toUpperCase()}${text.slice(1)}`;
}

function caption({ event }: Recorded<DecisionEvent>): Caption {
  return [`${textOf(event)}. ${event.says}`];
}
