// The scenario and the check of the migration exercise: rename a column in six steps.

import type { Recorded } from '../../../kit/engine.ts';
import type { Verdict } from '../../../kit/exercise/check.ts';
import type { HistoryResult } from '../../../kit/exercise/history.ts';
import { correct, incorrect, undecided } from '../../../kit/exercise/verdicts.ts';
import { defineScenario } from '../../../kit/play/scenario.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import type { Caption, CaptionSource } from '../../../kit/text/caption.ts';
import { plural } from '../../../kit/text/format.ts';
import { letterOf } from '../../../kit/text/nodes.ts';
import { code, sentence } from '../../../kit/text/sentence.ts';
import {
  FIRST_RELEASE,
  type RenameAction,
  type RenameEvent,
  RenameWorld,
  STEPS,
  type Step,
} from './rename-world.ts';

export interface RenameState {
  readonly done: readonly Step[];
  /** Every event includes the deployed code and the contents of the table. */
  readonly last: RenameEvent;
}

const [TOTAL, AMOUNT] = [code('total'), code('amount')];

const STEP_CAPTIONS: Readonly<Record<Step, CaptionSource>> = {
  add: sentence`The table gets the column ${AMOUNT}, which is NULL in every row.`,
  first: 'Server A now writes both columns.',
  second: 'Server B now writes both columns.',
  backfill: sentence`The backfill copies ${TOTAL} to ${AMOUNT} in every row.`,
  read: sentence`Both servers now read ${AMOUNT}.`,
  stop: sentence`Both servers now write only ${AMOUNT}.`,
};

const OPENING: Caption = sentence`Both servers read and write ${TOTAL}. Choose the first step.`;

export const steps = (...names: Step[]): RenameAction[] => names.map((name) => ({ do: name }));
export const SOLUTION = steps('add', 'first', 'second', 'backfill', 'read', 'stop');

export const rename = defineScenario<RenameWorld, RenameAction, RenameState, RenameEvent>({
  id: 'rename-column',
  actions: {
    add: 'Add the column',
    first: 'Server A: write both',
    second: 'Server B: write both',
    backfill: 'Backfill',
    read: 'Read amount',
    stop: 'Stop writing total',
  },
  create: ({ trace }) => new RenameWorld(trace),
  initial: { done: [], last: { type: 'rename.begin', release: FIRST_RELEASE, orders: [] } },
  project: ({ done }, { event }) => ({
    done: event.type === 'rename.step' ? [...done, event.step] : done,
    last: event,
  }),
  opening: OPENING,
  prompt: OPENING,
  narrate,
  events: {
    'rename.begin': () => OPENING,
    'rename.step': ({ step }) => STEP_CAPTIONS[step],
    'rename.write': ({ server, id, release }) =>
      `Server ${letterOf(server + 1)} updates ${release.writes[server]?.join(' and ')} of order ${id}.`,
    'rename.read': describeOutcome,
    'rename.error': describeOutcome,
  },
  buttons: ({ done }) =>
    STEPS.map((step) => ({
      action: { do: step },
      ...(done.includes(step) && { unavailable: 'This step is done.' }),
    })),
  ended: ({ last }) => (isFailure(last) ? 'The migration has failed.' : undefined),
});

function isFailure(event: RenameEvent): boolean {
  return (
    event.type === 'rename.error' || (event.type === 'rename.read' && event.wrong !== undefined)
  );
}

function narrate(passage: Passage<RenameAction, RenameState, RenameEvent>): StepDrafts {
  const writes = passage.all('rename.write');
  const last = passage.entries.at(-1);
  const changesRows = passage.action.do === 'add' || passage.action.do === 'backfill';
  const servers = { first: 'node-1', second: 'node-2' }[passage.action.do as string] ?? [
    'node-1',
    'node-2',
  ];
  return [
    passage.stepAt('rename.step', changesRows ? 'amount' : servers),
    writes.length > 0 && {
      caption: writes.flatMap((write) => [...passage.describe(write), ' ']).slice(0, -1),
      at: writes.at(-1),
      focus: writes.map(({ event }) => `order-${event.id}`),
    },
    last && {
      caption: passage.describe(last),
      focus: last.event.type === 'rename.error' ? 'amount' : last.event.release.reads,
    },
  ];
}

/** Describes the event that ends a step: the application's read, or an error. */
function describeOutcome(event: RenameEvent): Caption {
  if (event.type === 'rename.error')
    return sentence`${code(event.statement)} fails: ${event.message.replace(/^\w+: | \(line .*/g, '')}.`;
  const { reads } = event.release;
  const wrong = 'wrong' in event && event.wrong;
  return wrong
    ? sentence`The application reads ${code(reads)} of order ${wrong.id} as ${wrong[reads] ?? 'NULL'} instead of ${wrong.expected}.`
    : sentence`The application reads ${code(reads)}, which is correct for every order.`;
}

export function staysCorrect({
  state,
  entries,
}: HistoryResult<RenameAction, RenameState, RenameEvent>): Verdict {
  const { done, last } = state;
  if (isFailure(last)) return incorrect([...describeOutcome(last), causeOf(last, entries)]);
  const left = STEPS.length - done.length;
  return left > 0
    ? undecided(`Every read has been correct so far, with ${plural(left, 'step')} to go.`)
    : correct('The column is replaced, and every read was correct.');
}

/** Explains a wrong read by the last write of that order. */
function causeOf(failure: RenameEvent, entries: readonly Recorded<RenameEvent>[]): string {
  if (failure.type !== 'rename.read' || failure.wrong === undefined) return '';
  const { id, amount } = failure.wrong;
  if (failure.release.reads === 'amount' && amount === null)
    return ' The order has not been backfilled.';
  const write = entries
    .map(({ event }) => event)
    .find((event) => event.type === 'rename.write' && event.id === id);
  if (write?.type !== 'rename.write') return '';
  return failure.release.reads === 'amount'
    ? ` Server ${letterOf(write.server + 1)} was still running the old code after the backfill.`
    : ` Server ${letterOf(write.server + 1)} had stopped writing the column that is still being read.`;
}
