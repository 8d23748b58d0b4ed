// The scenario of the transaction lab (docs/decisions/0075-transaction-lab.md).

import { ISOLATIONS, type Isolation, isBefore } from '../../kit/engine.ts';
import { anyText, boolean, type Guard, oneOf, optional } from '../../kit/play/action-schema.ts';
import { type History, run } from '../../kit/play/history.ts';
import { type ActionButton, defineScenario } from '../../kit/play/scenario.ts';
import {
  CLIENTS,
  type Client,
  type Operation,
  operationsOf,
  operationText,
  spanOf,
  TEXT_LENGTH_MAX,
} from './operations.ts';
import { PRESETS, presetOf } from './presets.ts';
import {
  hasWrites,
  INITIAL,
  isOpen,
  type LabEvent,
  type LabState,
  latestOf,
  project,
} from './state.ts';
import { events, narrate, PROMPT } from './story.ts';
import { isInteger } from './values.ts';
import { type LabAction, LabWorld, START, type Start } from './world.ts';

export const OPERATIONS_MAX = 150;

const textThat =
  (isValid: (text: string) => boolean): Guard<string> =>
  (given): given is string =>
    anyText(TEXT_LENGTH_MAX)(given) && !given.includes('\0') && isValid(given);

const client = oneOf(CLIENTS);
const key = textThat((text) => text !== '');
const value = textThat(() => true);
const range = textThat((text) => {
  const { start, end } = spanOf(operationsOf('Ann').scan(text));
  return isBefore(start, end);
});
const label = (operation: Operation): string => `${operation.client}: ${operationText(operation)}`;

export const transactionLab = defineScenario<LabWorld, LabAction, LabState, LabEvent>({
  id: 'transactions',
  actions: {
    start: {
      label: ({ preset, isolation }) => (preset ? `${preset}, ${isolation}` : isolation),
      fields: {
        isolation: oneOf(ISOLATIONS),
        preset: optional(oneOf(PRESETS.map(({ name }) => name))),
        key: optional(key),
        value: optional(value),
      },
    },
    get: { label, fields: { client, key } },
    scan: { label, fields: { client, key: range } },
    put: { label, fields: { client, key, value } },
    add: { label, fields: { client, key, value: textThat(isInteger) } },
    delete: { label, fields: { client, key } },
    commit: { label, fields: { client, crashesLeader: optional(boolean) } },
    rollback: { label, fields: { client } },
  },
  script: [START],
  setupCount: 1,
  create: (context) => new LabWorld(context),
  setUp: ({ cluster }) => cluster.setUp(),
  // No action can be prolonged, but with this method a press continues the world without a replay.
  remainder: () => undefined,
  initial: INITIAL,
  project,
  events,
  narrate,
  prompt: PROMPT,
  buttons: (state) => CLIENTS.flatMap((one) => endingsOf(state, one)),
  ended: ({ operationCount }) =>
    operationCount < OPERATIONS_MAX ? undefined : `It has reached ${OPERATIONS_MAX} operations.`,
});

/** Returns the buttons that end a client's transaction: commit, roll back, and commit with a crash. */
export function endingsOf(state: LabState, name: Client): ActionButton<Operation>[] {
  const { commit, rollback, commitWithCrash } = operationsOf(name);
  const tx = latestOf(state, name);
  const closed =
    tx && isOpen(tx)
      ? undefined
      : `${name} has no open transaction. Read or write a key to begin one.`;
  const readOnly =
    tx && hasWrites(tx)
      ? undefined
      : 'Write a key first: a read-only commit never reaches the leader.';
  return [
    { action: commit, unavailable: closed },
    { action: rollback, unavailable: closed },
    { action: commitWithCrash, kind: 'fault', unavailable: closed ?? readOnly },
  ];
}

/** Returns the action that opens a preset. */
export function startOf(preset: string): Start {
  return { ...START, isolation: presetOf(preset)?.isolation ?? START.isolation, preset };
}

/** Returns the same actions at another level, up to the first commit whose outcome differs. */
export function atLevel(history: History<LabAction>, isolation: Isolation): LabAction[] {
  const first = history.actions.findLastIndex((action) => action.do === 'start');
  const start = (history.actions[first] ?? START) as Start;
  const operations = history.actions.slice(first + 1);
  const outcomesOf = (actions: readonly LabAction[]) => {
    const { spans, entries } = run(transactionLab, { ...history, actions });
    return spans
      .map(({ end }) => entries[end - 1]?.event)
      .map((event) => event?.type === 'lab.end' && event.status);
  };
  const actions = [{ ...start, isolation }, ...operations];
  const before = outcomesOf([start, ...operations]);
  const differing = outcomesOf(actions).findIndex((outcome, index) => outcome !== before[index]);
  return differing < 0 ? actions : actions.slice(0, differing + 1);
}
