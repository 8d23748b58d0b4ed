// Shrinking, on a small election protocol that counts ticks and does not save its vote.

import { describe, expect, test } from 'vitest';
import type { Program } from '../../../../src/tools/runner/harness.ts';
import { programOf } from '../../../../src/tools/runner/program-in-node.ts';
import { failureOf } from '../../../../src/workshop/raft/judge/failure.ts';
import type { Replay, Violation } from '../../../../src/workshop/raft/judge/replay.ts';
import { Safety } from '../../../../src/workshop/raft/judge/safety.ts';
import { shrink } from '../../../../src/workshop/raft/judge/shrink/shrink.ts';
import { Cluster } from '../../../../src/workshop/raft/sim/cluster.ts';
import type { Move, Run } from '../../../../src/workshop/raft/sim/moves.ts';
import { Scheduler } from '../../../../src/workshop/raft/sim/scheduler.ts';

const FORGETFUL = `export function start(node) {
  let term = node.saved ?? 0, vote = 0, votes = new Set(), ticks = node.random(15, 30);
  node.timer('tick', 10);
  return {
    onRequest() {},
    onTimer() {
      node.timer('tick', 10);
      if (--ticks > 0) return;
      ticks = node.random(15, 30); vote = node.id; votes = new Set([node.id]); node.save(++term);
      for (const peer of node.peers) node.send(peer, { type: 'ask', term });
    },
    onMessage(from, message) {
      if (message.term > term) { term = message.term; vote = 0; votes.clear(); node.save(term); }
      if (message.term < term) return;
      if (message.type === 'ask' && vote === 0) { vote = from; node.send(from, { type: 'yes', term }); }
      if (message.type === 'yes' && vote === node.id && 2 * votes.add(from).size > node.peers.length + 1)
        node.leads(term);
    },
  };
}`;

async function load(code: string): Promise<Program> {
  const program = await programOf(code, 'start');
  if ('message' in program) throw new Error(program.message);
  return program;
}

/** Runs five servers for two seconds, and then restarts voters until a term has two leaders. */
function longFailure(program: Program): { run: Run; violation: Violation } {
  const options = { seed: 1, servers: 5, tiesTimers: true };
  const safety = new Safety();
  const scheduler: Scheduler = new Scheduler(program, options, (event) => {
    safety.observe(event);
    if (event.atMs < 2000 || event.type !== 'send' || !event.message.json.includes('yes')) return;
    for (const act of ['crash', 'start'] as const)
      scheduler.after(0, () => scheduler.apply({ do: act, node: event.node }));
  });
  const moves: Move[] = [];
  scheduler.moves = moves;
  scheduler.startAll();
  scheduler.advance(60_000, () => safety.violation !== undefined);
  return { run: { options, moves }, violation: safety.violation as Violation };
}

function verdictOf(program: Program, { options, moves }: Run): Violation | undefined {
  const safety = new Safety();
  const cluster = new Cluster(program, options, (event) => safety.observe(event));
  for (const move of moves) cluster.apply(move);
  return safety.verdict();
}

const countOf = ({ events }: Replay, type: string) =>
  events.filter((event) => event.type === type).length;

describe('a long run with two leaders', async () => {
  const program = await load(FORGETFUL);
  const { run, violation } = longFailure(program);

  test('shrinks to a few messages, and hides the idle ticks', () => {
    const { replay } = failureOf(program, run, violation);
    expect(run.moves.length).toBeGreaterThan(1000);
    expect(countOf(replay, 'receive')).toBeLessThanOrEqual(8);
    expect(countOf(replay, 'fire')).toBe(2);
    expect(replay.message).toMatch(
      /leaders of term 1\. S\d voted for S\d, restarted, and then voted/,
    );
  });

  test('shrinks to the same run every time, which fails in a plain cluster', () => {
    const short = shrink(program, run, violation.property) as Run;
    expect(verdictOf(program, short)?.property).toBe('election safety');
    expect(shrink(program, run, violation.property)).toEqual(short);
  });

  test('is not explained if it cannot be repeated', () => {
    const { message } = failureOf(program, { ...run, moves: run.moves.slice(0, 50) }, violation);
    expect(message).toContain('Repeating the run gave another result');
  });
});

test('an error keeps its line, its cause and the console output', async () => {
  const program = await load(
    FORGETFUL.replace('node.leads(term)', '{ console.log("won", term); node.missing(); }'),
  );
  const { run, violation } = longFailure(program);
  const { message, line, replay } = failureOf(program, run, violation);
  expect(message).toMatch(/^S\d failed: TypeError: node\.missing is not a function/);
  expect(line).toBe(17);
  expect(replay.servers).toBe(3);
  expect(countOf(replay, 'receive')).toBe(2);
  expect(replay.events.at(-2)).toMatchObject({ type: 'log', text: 'won 1' });
});

test('a handler with a long loop does not fill the replay', async () => {
  const loop = '{ for (let i = 0; i < 999; i++) node.applied(i); node.missing(); }';
  const program = await load(FORGETFUL.replace('node.leads(term)', loop));
  const { run, violation } = longFailure(program);
  const { events } = failureOf(program, run, violation).replay;
  expect(events.length).toBeLessThan(50);
  expect(events.at(-1)?.type).toBe('error');
});

test('a stalled run shows a window of its ending, and says how it continues', {
  tags: 'extended',
}, async () => {
  const program = await load(FORGETFUL.replace('node.leads(term)', ''));
  const options = { seed: 1, servers: 3 };
  const scheduler = new Scheduler(program, options, () => {});
  const moves: Move[] = [];
  scheduler.moves = moves;
  scheduler.startAll();
  scheduler.advance(5000);
  const violation = { property: 'progress', evidence: [], message: 'No leader.' } as const;
  const { message, replay } = failureOf(program, { options, moves }, violation);
  expect(message).toBe('No leader.');
  expect(countOf(replay, 'receive')).toBe(16);
  expect(replay.notes.at(-1)?.message).toMatch(/^The run continues for [\d,]+ ms and \d+ more/);
  expect(replay.events.find(({ type }) => type === 'send')?.line).toBe(10);
});
