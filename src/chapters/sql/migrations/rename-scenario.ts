// The scenario and the check of the migration exercise: rename a column in six steps.

import type { Recorded } from '../../../kit/engine.ts';
import type { Verdict } from '../../../kit/exercise/check.ts';
import type { HistoryResult } from '../../../kit/exercise/history.ts';
import { correct, incorrect, undecided } from '../../../kit/exercise/verdicts.ts';
import type { Caption } from '../../../kit/play/caption.ts';
import type { Scenario } from '../../../kit/play/scenario.ts';
import { code, sentence } from '../../../kit/play/sentence.ts';
import type { Passage, StepDrafts } from '../../../kit/play/steps.ts';
import { plural } from '../../../kit/ui/format.ts';
import { FIRST_RELEASE, type RenameEvent, RenameWorld, STEPS, type Step } from './rename-world.ts';

export interface RenameAction {
  readonly do: Step;
}

export interface RenameState {
  readonly done: readonly Step[];
  /** Every event includes the deployed code and the contents of the table. */
  readonly last: RenameEvent;
}

const LABELS: Readonly<Record<Step, string>> = {
  add: 'Add the column',
  first: 'Server 1: write both',
  second: 'Server 2: write both',
  backfill: 'Backfill',
  read: 'Read amount',
  stop: 'Stop writing total',
};

const STEP_CAPTIONS: Readonly<Record<Step, Caption>> = {
  add: ['The table gets the column ', { code: 'amount' }, ', which is NULL in every row.'],
  first: ['Server 1 now writes both columns.'],
  second: ['Server 2 now writes both columns.'],
  backfill: sentence`The backfill copies ${code('total')} to ${code('amount')} in every row.`,
  read: ['Both servers now read ', { code: 'amount' }, '.'],
  stop: ['Both servers now write only ', { code: 'amount' }, '.'],
};

const OPENING: Caption = sentence`Both servers read and write ${code('total')}. Choose the first step.`;

export const steps = (...names: Step[]): RenameAction[] => names.map((name) => ({ do: name }));
export const SOLUTION = steps('add', 'first', 'second', 'backfill', 'read', 'stop');

export const rename: Scenario<RenameWorld, RenameAction, RenameState, RenameEvent> = {
  id: 'rename-column',
  version: 1,
  seed: 1,
  script: [],
  create: ({ trace }) => new RenameWorld(trace),
  apply: (world, action) => world.perform(action.do),
  initial: { done: [], last: { type: 'rename.begin', release: FIRST_RELEASE, orders: [] } },
  project: ({ done }, { event }) => ({
    done: event.type === 'rename.step' ? [...done, event.step] : done,
    last: event,
  }),
  opening: OPENING,
  prompt: () => OPENING,
  narrate,
  caption,
  mark: ({ event }) => {
    if (event.type === 'rename.step') return { kind: 'write', label: LABELS[event.step] };
    return isFailure(event) ? { kind: 'error', label: 'failure' } : undefined;
  },
  label: (action) => LABELS[action.do],
  buttons: ({ done }) =>
    STEPS.map((step) => ({
      action: { do: step },
      ...(done.includes(step) && { unavailable: 'This step is done.' }),
    })),
  ended: ({ last }) => (isFailure(last) ? 'The migration has failed.' : undefined),
  parse(given) {
    const step = STEPS.find((name) => name === (given as { do?: unknown } | null)?.do);
    return step && { do: step };
  },
};

function isFailure(event: RenameEvent): boolean {
  return (
    event.type === 'rename.error' || (event.type === 'rename.read' && event.wrong !== undefined)
  );
}

function narrate(passage: Passage<RenameAction, RenameState, RenameEvent>): StepDrafts {
  const step = passage.find('rename.step');
  const writes = passage.all('rename.write');
  const last = passage.entries.at(-1);
  const changesRows = passage.action.do === 'add' || passage.action.do === 'backfill';
  const servers = { first: 'node-1', second: 'node-2' }[passage.action.do as string] ?? [
    'node-1',
    'node-2',
  ];
  return [
    step && { caption: caption(step), at: step, focus: changesRows ? 'amount' : servers },
    writes.length > 0 && {
      caption: writes.flatMap((write) => [...caption(write), ' ']).slice(0, -1),
      at: writes.at(-1),
      focus: writes.map(({ event }) => `order-${event.id}`),
    },
    last && {
      caption: caption(last),
      focus: last.event.type === 'rename.error' ? 'amount' : last.event.release.reads,
    },
  ];
}

function caption({ event }: Pick<Recorded<RenameEvent>, 'event'>): Caption {
  const { writes, reads } = event.release;
  switch (event.type) {
    case 'rename.begin':
      return OPENING;
    case 'rename.step':
      return STEP_CAPTIONS[event.step];
    case 'rename.write':
      return [
        `Server ${event.server + 1} updates ${writes[event.server]?.join(' and ')} of order ${event.id}.`,
      ];
    case 'rename.read': {
      const { wrong } = event;
      return wrong === undefined
        ? ['The application reads ', { code: reads }, ', which is correct for every order.']
        : [
            'The application reads ',
            { code: reads },
            ` of order ${wrong.id} as ${wrong[reads] ?? 'NULL'} instead of ${wrong.expected}.`,
          ];
    }
    case 'rename.error':
      return [
        { code: event.statement },
        ` fails: ${event.message.replace(/^\w+: | \(line .*/g, '')}.`,
      ];
  }
}

export function staysCorrect({
  state,
  entries,
}: HistoryResult<RenameAction, RenameState, RenameEvent>): Verdict {
  const { done, last } = state;
  if (isFailure(last)) return incorrect([...caption({ event: last }), causeOf(last, entries)]);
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
    ? ` Server ${write.server + 1} was still running the old code after the backfill.`
    : ` Server ${write.server + 1} had stopped writing the column that is still being read.`;
}
