// Tests that a replay finds the state of a server, in the styles that readers write.

import { expect, test } from 'vitest';
import { IMPLEMENTATIONS } from '../../../../mutants/raft-workshop/mutants.ts';
import type { Program } from '../../../../src/tools/runner/harness.ts';
import { programOf } from '../../../../src/tools/runner/program-in-node.ts';
import { failureOf } from '../../../../src/workshop/raft/judge/failure.ts';
import type { ServerState } from '../../../../src/workshop/raft/judge/replay.ts';
import type { ClusterEvent } from '../../../../src/workshop/raft/sim/events.ts';
import { FIRST_CLIENT } from '../../../../src/workshop/raft/sim/events.ts';
import { Scheduler } from '../../../../src/workshop/raft/sim/scheduler.ts';
import { raftSolutionOf } from '../../../../src/workshop/raft/solutions.ts';

const request = {
  client: FIRST_CLIENT,
  seq: 1,
  call: { kind: 'put', key: 'x', value: '' },
} as const;

/** Returns the last state in a replay of the server that has responded to a put. */
async function stateAfterPut(code: string): Promise<ServerState | undefined> {
  const program = (await programOf(code, 'start')) as Program;
  const options = { seed: 1, servers: 3 };
  const evidence: ClusterEvent[] = [];
  const scheduler = new Scheduler(program, options, (event) => {
    if (event.type === 'send' && event.message.kind === 'response') evidence.push(event);
  });
  scheduler.moves = [];
  scheduler.startAll();
  scheduler.clients.call(FIRST_CLIENT, request.call, 1);
  expect(scheduler.advance(3000, () => evidence.length > 0)).toBe(true);
  const run = { options, moves: scheduler.moves };
  const { replay } = failureOf(program, run, { property: 'cost', evidence, message: '' });
  expect({ ...program.probe }).toEqual({});
  return replay.states?.findLast(({ node }) => node === evidence[0]?.node)?.state;
}

test.each(IMPLEMENTATIONS)(
  'the leader of $name is recognized',
  { tags: 'extended' },
  async ({ name, code }) => {
    const state = await stateAfterPut(code);
    const index = name === 'roles' ? 0 : 2;
    expect(state).toMatchObject({
      role: 'leader',
      votedFor: expect.any(Number),
      commitIndex: index,
    });
    expect(state?.log?.at(-1)).toEqual({ index, term: state?.term, request });
  },
);

test('the log of a primary has no terms', async () => {
  expect(await stateAfterPut(raftSolutionOf(4))).toEqual({
    commitIndex: 1,
    log: [{ index: 1, request }],
  });
});

const closure = (variables: string, statements: string): string => `export function start(node) {
  ${variables}
  return { onRequest(request) { ${statements}; node.reply(request) } }
}`;
const logAt = (index: number): ServerState => ({ log: [{ index, term: 2, request }] });

test.each<[string, string, ServerState | undefined]>([
  [
    'a closure',
    closure(
      'let state, current_term = 0, voted = -1',
      "state = 'LEADER'; current_term = 2; voted = 1",
    ),
    { role: 'leader', term: 2, votedFor: 1 },
  ],
  ['the module', `let log = []\n${closure('', 'log = [{ term: 2, ...request }]')}`, logAt(1)],
  [
    'an enum',
    `enum Role { Follower, Leader }\n${closure('let role = Role.Follower', 'role = Role.Leader')}`,
    { role: 'leader' },
  ],
  [
    'private fields',
    'export class start { #term = 0; constructor(private node) {} onRequest(r) { this.#term++; this.node.reply(r) } }',
    { term: 1 },
  ],
  [
    'a sentinel',
    closure('const log = [{ term: 0 }]', 'log.push({ term: 2, command: request })'),
    logAt(1),
  ],
  [
    'indexes from 0',
    closure(
      'let entries = [], committed = 0',
      'entries.push([2, request]); node.applied(committed++, request)',
    ),
    { ...logAt(0), commitIndex: 0 },
  ],
  [
    'a stale copy',
    closure(
      'const old = { currentTerm: 0 }, s = { hard: { term: 0 } }',
      's.hard.term = old.currentTerm + 2',
    ),
    { term: 2 },
  ],
  ['only saved state', closure('', 'node.save({ term: 2 })'), { term: 2 }],
  [
    'a getter',
    closure('let term = 0; const s = { get log() { term = 9 } }', 's.x = term++'),
    { term: 1 },
  ],
  [
    'unknown formats',
    closure('let log = [], state = 0', 'log.push({ text: JSON.stringify(request) }); state++'),
    undefined,
  ],
  [
    'no semicolons',
    closure('let term = 0', 'if (term) term--\nelse term++\n[term] = [term + 1]'),
    { term: 2 },
  ],
])('a program with %s', async (_, code, state) => {
  expect(await stateAfterPut(code)).toEqual(state);
});
