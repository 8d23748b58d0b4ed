// Scenario: a database described by seven design decisions. The script makes FerrisDB's choices.
// The reader changes them one at a time, and each change runs an experiment on the engine.

import { type ActionButton, type Context, defineScenario } from '../../../kit/play/scenario.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { capitalize, listText } from '../../../kit/text/format.ts';
import {
  type Choices,
  closest,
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
  readonly effect: string;
}

export interface DecisionState {
  readonly choices: Partial<Choices>;
}

type Trace = Context<DecisionEvent>['trace'];

export const decide = (decision: DecisionId, option: string): DecideAction => ({
  do: 'decide',
  decision,
  option,
});

const decisionOf = (id: DecisionId) => DECISIONS.find((one) => one.id === id) as Decision;

/** Reports whether all seven decisions have been made. */
export function isComplete(choices: Partial<Choices>): choices is Choices {
  return DECISIONS.every(({ id }) => choices[id] !== undefined);
}

export const decisions = defineScenario<Trace, DecideAction, DecisionState, DecisionEvent>({
  id: 'decisions',
  script: DECISIONS.map(({ id }) => decide(id, FERRIS.choices[id])),
  actions: { parse, label: textOf },
  create: ({ trace }) => trace,
  apply(trace, { decision, option }) {
    const effect = tryOut(decision, option as never);
    trace({ type: 'decision.tried', decision, option, effect });
  },
  initial: { choices: {} },
  project: ({ choices }, { event }) => ({
    choices: { ...choices, [event.decision]: event.option },
  }),
  opening: 'Seven decisions define a database. None has been made yet.',
  narrate,
  events: { 'decision.tried': (event) => `${textOf(event)}. ${event.effect}` },
  prompt:
    'These are FerrisDB’s seven choices. Press “Switch to a B-tree”, or select any other option, to see what it costs.',
  buttons,
});

function parse(given: unknown): DecideAction | undefined {
  const { do: verb, decision, option } = given as Record<string, unknown>;
  const known = DECISIONS.find(({ id }) => id === decision);
  if (verb !== 'decide' || known === undefined || typeof option !== 'string') return undefined;
  return Object.hasOwn(known.options, option) ? decide(known.id, option) : undefined;
}

function textOf({ decision, option }: Pick<DecideAction, 'decision' | 'option'>): string {
  const known = decisionOf(decision);
  const text = optionText(known, option);
  return `${known.question} ${capitalize(text)}`;
}

/** Suggests the next change toward FoundationDB or CockroachDB, and then a change of storage. */
function buttons({ choices }: DecisionState): ActionButton<DecideAction>[] {
  const isBTree = choices.tree === 'btree';
  if (choices.files !== 'server' && (isBTree || choices.language === 'sql'))
    return [{ action: decide('files', 'server'), label: 'Run it on a server' }];
  if (isBTree) return [{ action: decide('tree', 'lsm'), label: 'Switch to an LSM tree' }];
  return [{ action: decide('tree', 'btree'), label: 'Switch to a B-tree' }];
}

function narrate(passage: Passage<DecideAction, DecisionState, DecisionEvent>): StepDrafts {
  const [at] = passage.entries;
  const { choices } = passage.after;
  const effect = at && { caption: at.event.effect, focus: at.event.decision };
  if (!isComplete(choices)) return [effect];
  const { product, differs } = closest(choices);
  const names = listText(differs.map(({ name }) => name));
  const caption =
    differs.length === 0
      ? `These are the seven choices that ${product.name} makes.`
      : `Apart from FerrisDB, no database is closer than ${product.name}, which differs in ${names}.`;
  return [{ caption, at, focus: ['closest', ...differs.map(({ id }) => id)] }, effect];
}
