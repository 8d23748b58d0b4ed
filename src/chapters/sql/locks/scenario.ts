// Scenario: two transfers between the same customers, run one statement at a time. They deadlock if
// they lock the two rows in opposite order.

import { integer, oneOf } from '../../../kit/play/action-schema.ts';
import { defineScenario } from '../../../kit/play/scenario.ts';
import {
  describeStep,
  LockRun,
  type LockView,
  nameOf,
  type Programs,
  type StepEvent,
  statementSteps,
  update,
} from './run.ts';

export type LockOrder = 'opposite' | 'same';

export type TransferAction =
  | { readonly do: 'begin'; readonly order: LockOrder }
  | { readonly do: 'step'; readonly transaction: number };

type TransferEvent =
  { readonly type: 'lock.begin'; readonly order: LockOrder; readonly view: LockView } | StepEvent;

export interface TransferState extends LockView {
  readonly order: LockOrder;
}

interface TransferWorld {
  run: LockRun;
  readonly trace: (event: TransferEvent) => void;
}

export const TRANSFERS: Record<LockOrder, Programs> = {
  opposite: [
    [update('Ann'), update('Bob')],
    [update('Bob'), update('Ann')],
  ],
  same: [
    [update('Ann'), update('Bob')],
    [update('Ann'), update('Bob')],
  ],
};

export const step = (transaction: number): TransferAction => ({ do: 'step', transaction });

const BEGINNINGS = {
  opposite: 'Each transfer updates the payer’s row first. Run their statements in any order.',
  same: 'Both transfers update Ann’s row first. Can you still make them deadlock?',
};

/** The number of events before the statement that closes the cycle. */
const BEFORE_DEADLOCK = 3;

export const deadlock = defineScenario<TransferWorld, TransferAction, TransferState, TransferEvent>(
  {
    id: 'deadlock',
    script: [0, 1, 0, 1, 1, 0, 1, 1, 1].map(step),
    actions: {
      begin: {
        label: ({ order }) => `${order} order`,
        fields: { order: oneOf(['opposite', 'same']) },
      },
      step: {
        label: ({ transaction }) => `step ${nameOf(transaction)}`,
        fields: { transaction: integer(0, 1) },
      },
    },
    create: ({ trace }) => ({ run: new LockRun(TRANSFERS.opposite), trace }),
    apply(world, action) {
      if (action.do === 'begin') {
        world.run = new LockRun(TRANSFERS[action.order]);
        world.trace({ type: 'lock.begin', order: action.order, view: world.run.view });
        return;
      }
      const event = world.run.step(action.transaction);
      if (event) world.trace(event);
    },
    initial: { ...new LockRun(TRANSFERS.opposite).view, order: 'opposite' },
    project: (state, { event }) => ({
      ...event.view,
      order: event.type === 'lock.begin' ? event.order : state.order,
    }),
    opening: 'Ann pays Bob while Bob pays Ann. Each transfer updates the payer’s row first.',
    narrate: ({ entries }) =>
      entries.flatMap(({ event, ...entry }) =>
        event.type === 'lock.step'
          ? statementSteps({ ...entry, event })
          : { caption: BEGINNINGS[event.order], focus: ['T1', 'T2'], code: 'setting' },
      ),
    events: { 'lock.begin': ({ order }) => BEGINNINGS[order], 'lock.step': describeStep },
    buttons: (state) =>
      state.progress.map(({ status }, transaction) => {
        const isBlockedOrDone = status === 'committed' || status === 'waiting';
        const action = step(transaction);
        if (!isBlockedOrDone || state.deadlock?.victim === transaction) return { action };
        return { action, unavailable: `${nameOf(transaction)} is ${status}` };
      }),
    poster: () => BEFORE_DEADLOCK,
    prompt:
      'T1 has locked Ann’s row, and waits for Bob’s, which T2 has locked. Let T2 update Ann’s row.',
  },
);
