// Shows that two-phase commit blocks: participants in doubt wait for a coordinator that is down.

import { expect, test } from 'vitest';
import { TICKS_PER_MS, type WorldEvent } from '../../../../engine/index.ts';
import { FIRST_CLIENT } from '../../../../engine/sim/cluster-world.ts';
import type { ParticipantView } from '../../../../engine/teaching/two-phase/participant.ts';
import { printEvent } from '../../../../engine/trace/print.ts';
import type { Recorder } from '../../../../engine/trace/recorder.ts';
import { expectGolden } from '../../../support/golden.ts';
import { listened } from './runs.ts';

const COORDINATOR = 4;
/** The first one of the first run of the first coordinator. */
const TRANSACTION = 4_001_000_001;

/** Two participants that have voted yes, and a coordinator that crashes before it hears of it. */
function inDoubt() {
  const made = listened({ seed: 7, participants: 3, coordinators: 2, clients: 2 });
  const { world, recorder, pay, run } = made;
  run(10);
  pay(101, 201, 30);
  const votes = () => recorder.entries.filter(({ event }) => event.type === 'two-phase.vote');
  while (votes().length < 2) world.step();
  world.act({ do: 'crash', node: COORDINATOR });
  const ledger = (node: number) => (world.node(node).program as ParticipantView).ledger;
  const doubts = () => [1, 2].map((node) => (world.node(node).program as ParticipantView).inDoubt);
  return { ...made, ledger, doubts };
}

test('with the coordinator gone after the votes, participants stay in doubt and locked', () => {
  const { world, recorder, run, ledger, doubts, judge } = inDoubt();
  run(60_000);
  expect(doubts()).toEqual([[TRANSACTION], [TRANSACTION]]);
  expect([...ledger(1).locked, ...ledger(2).locked]).toEqual([101, 201]);
  const inquiries = recorder.entries.filter(({ event }) => event.type === 'two-phase.inquire');
  expect(inquiries.length, 'they ask again and again').toBeGreaterThan(1000);

  world.act({ do: 'restart', node: COORDINATOR });
  run(200);
  expect(doubts(), 'what it has no record of is aborted').toEqual([[], []]);
  expect(ledger(1).balances.get(101)).toBe(100);
  expect(judge()).toEqual([]);
});

test('a participant that restarts is still in doubt, and its account is still locked', () => {
  const { world, run, ledger, doubts } = inDoubt();
  world.act({ do: 'crash', node: 1, survive: 'nothing' });
  world.act({ do: 'restart', node: 1 });
  run(1000);
  expect(doubts()[0]).toEqual([TRANSACTION]);
  expect(ledger(1).locked).toEqual([101]);
});

test('other coordinators continue, and every transfer that touches a locked account is refused', () => {
  const { world, recorder, pay, run, judge } = inDoubt();
  const other = FIRST_CLIENT + 1; // it asks the other coordinator
  const outcomes = () =>
    recorder.entries.flatMap(({ node, event }) =>
      node === other && event.type === 'two-phase.answer' ? [event.outcome] : [],
    );
  pay(101, 301, 10, other);
  pay(301, 201, 10, other);
  pay(102, 301, 10, other);
  run(1000);
  expect(outcomes()).toEqual(['aborted', 'aborted', 'committed']);

  world.act({ do: 'restart', node: COORDINATOR });
  run(200);
  pay(101, 301, 10, other);
  run(200);
  expect(outcomes().at(-1), 'the coordinator is back').toBe('committed');
  expect(judge()).toEqual([]);
});

/** What was said, a line each, without messages. */
function storyOf({ entries }: Recorder<WorldEvent>): string {
  const told = entries.filter(({ event }) => !event.type.startsWith('net.'));
  const lines = told.map(({ node, timeTicks, event }) => {
    const ms = (timeTicks / TICKS_PER_MS).toFixed(1).padStart(6);
    return `${ms} ${String(node).padStart(3)}  ${printEvent(event)}\n`;
  });
  return lines.join('');
}

test('the trace of a complete transfer', () => {
  const { recorder, pay, run } = listened({ seed: 7 });
  run(10);
  pay(101, 201, 30);
  pay(101, 201, 300);
  run(200);
  expectGolden('two-phase/commit.txt', storyOf(recorder));
});

test('the trace of a coordinator that crashes and restarts', () => {
  const { world, recorder, run } = inDoubt();
  run(150);
  world.act({ do: 'restart', node: COORDINATOR });
  run(150);
  expectGolden('two-phase/blocking.txt', storyOf(recorder));
});
