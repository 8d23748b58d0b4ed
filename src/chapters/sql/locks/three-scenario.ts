// The exercise: the reader reorders the statements of three transfers and chooses their lock modes.
// A check runs every interleaving on the lock manager and replays the shortest one that deadlocks.

import { type DeadlockSearch, searchDeadlocks } from '../../../kit/engine.ts';
import type { Verdict } from '../../../kit/exercise/check.ts';
import { correct, incorrect, undecided } from '../../../kit/exercise/verdicts.ts';
import { actionSetOf, integer } from '../../../kit/play/action-schema.ts';
import { defineScenario } from '../../../kit/play/scenario.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { grouped, listText } from '../../../kit/text/format.ts';
import {
  cycleText,
  describeStep,
  LockRun,
  type LockView,
  nameOf,
  type Programs,
  type RowStatement,
  type StepEvent,
  statementSteps,
  update,
} from './run.ts';

export type ThreeAction =
  /** Swaps a statement with the one after it. */
  | { readonly do: 'swap'; readonly transaction: number; readonly position: number }
  /** Switches a transaction's SELECT between FOR SHARE and FOR UPDATE. */
  | { readonly do: 'mode'; readonly transaction: number }
  | { readonly do: 'check' };

type ThreeEvent =
  | { readonly type: 'lock.edit'; readonly transaction: number; readonly view: LockView }
  | { readonly type: 'lock.search'; readonly search: DeadlockSearch; readonly view: LockView }
  | StepEvent;

interface ThreeState extends LockView {
  /** Undefined until the current programs have been checked. */
  readonly search: DeadlockSearch | undefined;
}

interface ThreeWorld {
  programs: Programs;
  readonly trace: (event: ThreeEvent) => void;
}

const READ_ANN: RowStatement = { verb: 'SELECT', row: 'Ann', mode: 'shared' };

const START: Programs = [
  [READ_ANN, update('Ann'), update('Bob')],
  [update('Bob'), update('Cy')],
  [update('Cy'), READ_ANN, update('Ann')],
];

export const CHECK: ThreeAction = { do: 'check' };

export const swap = (transaction: number, position: number): ThreeAction => ({
  do: 'swap',
  transaction,
  position,
});

export const switchMode = (transaction: number): ThreeAction => ({ do: 'mode', transaction });

export const SOLUTION = [swap(2, 0), swap(2, 1), switchMode(0), switchMode(2), CHECK];

const isTransaction = integer(0, START.length - 1);
const editLabel = ({ transaction }: { transaction: number }): string =>
  `edit ${nameOf(transaction)}`;

const ACTIONS = actionSetOf<ThreeAction>({
  check: 'Check every interleaving',
  mode: { label: editLabel, fields: { transaction: isTransaction } },
  swap: { label: editLabel, fields: { transaction: isTransaction, position: integer() } },
});

/** The valid positions of a swap depend on its transaction, which a table cannot express. */
function parse(given: unknown): ThreeAction | undefined {
  const action = ACTIONS.parse(given);
  return action?.do === 'swap' && !START[action.transaction]?.[action.position + 1]
    ? undefined
    : action;
}

export const threeTransfers = defineScenario<ThreeWorld, ThreeAction, ThreeState, ThreeEvent>({
  id: 'three-transfers',
  script: [CHECK],
  actions: { ...ACTIONS, parse },
  create: ({ trace }) => ({ programs: START, trace }),
  apply(world, action) {
    if (action.do === 'check') return check(world);
    const { transaction } = action;
    world.programs = world.programs.with(transaction, edited(world.programs[transaction]!, action));
    world.trace({ type: 'lock.edit', transaction, view: new LockRun(world.programs).view });
  },
  initial: { ...new LockRun(START).view, search: undefined },
  project(state, { event }) {
    if (event.type === 'lock.step') return { ...state, ...event.view };
    return { ...event.view, search: event.type === 'lock.search' ? event.search : undefined };
  },
  opening: 'Three transfers are about to run. Can they deadlock?',
  narrate,
  events: {
    'lock.edit': ({ transaction }) =>
      `${nameOf(transaction)} has changed. Check the interleavings again.`,
    'lock.search': ({ search }) => `${searchText(search)}.`,
    'lock.step': describeStep,
  },
  buttons: () => [{ action: CHECK }],
});

export function neverDeadlocks({ state }: { readonly state: ThreeState }): Verdict {
  const { search, deadlock, programs } = state;
  if (search === undefined) return undecided('Check every interleaving.');
  const late = programs.findIndex(readsAfterUpdate);
  if (late >= 0) {
    const message = `${nameOf(late)} updates Ann’s row before it has checked her credit. Keep the SELECT before that UPDATE.`;
    return incorrect(message);
  }
  if (deadlock === undefined) return correct(`${searchText(search)}.`);
  const upgrades = state.waiting.filter(({ transaction, row }) =>
    state.held.some((lock) => lock.transaction === transaction && lock.row === row),
  );
  const cause = upgrades.length > 1 ? ', because both need to upgrade their shared locks' : '';
  return incorrect(`${searchText(search)}. In the shortest, ${cycleText(deadlock)}${cause}.`);
}

function narrate(passage: Passage<ThreeAction, ThreeState, ThreeEvent>): StepDrafts {
  const [first] = passage.entries;
  const statements = passage.all('lock.step');
  const last = statements.pop();
  const order = listText(statements.map(({ event }) => nameOf(event.transaction)));
  const changed = first?.event.type === 'lock.edit' ? nameOf(first.event.transaction) : undefined;
  return [
    passage.stepAt(first, changed ?? ['T1', 'T2', 'T3']),
    last && {
      caption: `In the shortest, ${order} run one statement each, in that order.`,
      phrase: 'The shortest of those interleavings runs',
      at: last.index,
      legs: statements,
      motionMs: 900 * statements.length,
      focus: statements.map(({ event }) => nameOf(event.transaction)),
    },
    ...(last ? statementSteps(last) : []),
  ];
}

function check({ programs, trace }: ThreeWorld): void {
  const run = new LockRun(programs);
  const search = searchDeadlocks(programs);
  trace({ type: 'lock.search', search, view: run.view });
  for (const transaction of search.shortest ?? []) trace(run.step(transaction)!);
}

function edited(program: readonly RowStatement[], action: ThreeAction): readonly RowStatement[] {
  if (action.do === 'swap') {
    const { position } = action;
    return program.toSpliced(position, 2, program[position + 1]!, program[position]!);
  }
  return program.map((statement) =>
    statement.verb === 'SELECT'
      ? { ...statement, mode: statement.mode === 'shared' ? 'exclusive' : 'shared' }
      : statement,
  );
}

function readsAfterUpdate(program: readonly RowStatement[]): boolean {
  return program.some(
    ({ verb, row }, position) =>
      verb === 'SELECT' && program.slice(0, position).some((earlier) => earlier.row === row),
  );
}

function searchText({ interleavings, deadlocks }: DeadlockSearch): string {
  const total = grouped(interleavings);
  return deadlocks === 0
    ? `All three transfers commit in each of the ${total} interleavings`
    : `${grouped(deadlocks)} of the ${total} interleavings deadlock`;
}
