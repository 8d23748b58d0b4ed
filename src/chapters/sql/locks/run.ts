// Runs transactions on the lock manager for the chapter’s figures, and describes the events.
// Every event carries the lock manager's state after it, so the projection has nothing to compute.

import {
  type Deadlock,
  type Lock,
  type LockMode,
  type LockProgress,
  LockSchedule,
  type LockStep,
  type Recorded,
} from '../../../kit/engine.ts';
import type { StepDraft } from '../../../kit/play/steps.ts';
import type { Caption } from '../../../kit/text/caption.ts';

export interface RowStatement {
  readonly verb: 'SELECT' | 'UPDATE';
  /** The object that the statement locks, which is usually a customer’s row. */
  readonly row: string;
  readonly mode: LockMode;
  /** Replaces the verb and the row on the transaction’s card. */
  readonly text?: string;
}

export type Programs = readonly (readonly RowStatement[])[];

export interface LockView {
  readonly programs: Programs;
  readonly progress: readonly LockProgress[];
  readonly held: readonly Lock[];
  readonly waiting: readonly Lock[];
  readonly deadlock: Deadlock | undefined;
}

export interface StepEvent {
  readonly type: 'lock.step';
  readonly transaction: number;
  readonly step: LockStep;
  readonly view: LockView;
}

export const update = (row: string): RowStatement => ({ verb: 'UPDATE', row, mode: 'exclusive' });

export const nameOf = (transaction: number): string => `T${transaction + 1}`;

export class LockRun {
  readonly #programs: Programs;
  readonly #schedule: LockSchedule;

  constructor(programs: Programs) {
    this.#programs = programs;
    this.#schedule = new LockSchedule(programs);
  }

  get view(): LockView {
    const { progress, deadlock, locks } = this.#schedule;
    const { held, waiting } = locks;
    return { programs: this.#programs, progress, held, waiting, deadlock };
  }

  /** Aborts the transaction if it is a deadlock's victim, and otherwise runs its next statement. */
  step(transaction: number): StepEvent | undefined {
    const schedule = this.#schedule;
    const isVictim = schedule.deadlock?.victim === transaction;
    if (!isVictim && !schedule.canStep(transaction)) return undefined;
    const step = isVictim ? schedule.abort(transaction) : schedule.step(transaction);
    return { type: 'lock.step', transaction, step, view: this.view };
  }
}

export function describeStep({ transaction, step, view }: StepEvent): Caption {
  const name = nameOf(transaction);
  switch (step.outcome) {
    case 'granted':
      return [
        step.lock.mode === 'shared'
          ? `${name} takes a shared lock on ${step.lock.row}’s row. Others can share the lock, but cannot update the row.`
          : `${name} locks ${step.lock.row}’s row exclusively, and keeps the lock until it commits or aborts.`,
      ];
    case 'waiting':
      if (view.deadlock === undefined)
        return [waitText(step.lock, view), ' There is no cycle, so this is not a deadlock.'];
      return [
        { concept: 'corrupt', text: 'Deadlock' },
        `: ${cycleText(view.deadlock)}. Aborting one victim, here ${nameOf(view.deadlock.victim)}, breaks the cycle.`,
      ];
    case 'committed':
      return [`${name} is `, { concept: 'committed' }, releaseText(step.granted)];
    case 'aborted':
      return [`${name} is `, { concept: 'aborted' }, releaseText(step.granted)];
  }
}

/** Narrates one statement. A statement that closes a cycle takes a second step. */
export function statementSteps(at: Recorded<StepEvent>): StepDraft[] {
  const { transaction, step, view } = at.event;
  const name = nameOf(transaction);
  const statement = { caption: describeStep(at.event), at, legs: [at], motionMs: 2000 };
  if (!('lock' in step)) {
    const phrase = `${name} releases its locks`;
    return [{ ...statement, name: 'Release', phrase, focus: name, code: 'release' }];
  }
  const request = {
    ...statement,
    name: 'Request',
    phrase: `${name} requests a lock on ${step.lock.row}’s row`,
    focus: [name, step.lock.row],
    code: step.outcome === 'granted' ? 'grant' : 'wait',
  };
  if (step.outcome === 'granted' || view.deadlock === undefined) return [request];
  return [
    { ...request, caption: waitText(step.lock, view) },
    {
      caption: statement.caption,
      name: 'Search',
      phrase: 'The deadlock detector follows the arrows',
      isContinuous: true,
      motionMs: 1400 * view.deadlock.cycle.length,
      focus: view.deadlock.cycle.map(nameOf),
      code: 'deadlock',
    },
  ];
}

/** Returns text such as "T1 waits for T2, which waits for T1". */
export function cycleText({ cycle }: Deadlock): string {
  const [first, ...others] = cycle.map(nameOf);
  return `${first} waits for ${[...others, first].join(', which waits for ')}`;
}

function waitText({ transaction, row }: Lock, { held }: LockView): string {
  const holders = held.filter((lock) => lock.row === row && lock.transaction !== transaction);
  const names = holders.map((lock) => nameOf(lock.transaction)).join(' and ');
  return `${nameOf(transaction)} waits, because ${row}’s row is locked by ${names}.`;
}

function releaseText(granted: readonly Lock[]): string {
  const grants = granted.map(({ transaction, row }) => `${nameOf(transaction)} gets ${row}’s row`);
  return ` and releases its locks${grants.length > 0 ? `, so ${grants.join(' and ')}` : ''}.`;
}
