// The replay figure's rows, server states and captions.

import { expect, test } from 'vitest';
import { missingPhrases } from '../../../../src/kit/play/check-scenario.ts';
import { run, scriptOf } from '../../../../src/kit/play/history.ts';
import { Player } from '../../../../src/kit/play/player.svelte.ts';
import { captionText } from '../../../../src/kit/text/caption.ts';
import { exampleOf } from '../../../../src/workshop/raft/examples/examples.ts';
import { describeReplay } from '../../../../src/workshop/raft/figure/describe.ts';
import { lanesOf, outagesOf, rowsOf } from '../../../../src/workshop/raft/figure/diagram.ts';
import { isLeader } from '../../../../src/workshop/raft/figure/frames.ts';
import {
  cellAt,
  indexesOf,
  logTableOf,
  statusLines,
} from '../../../../src/workshop/raft/figure/log-table.ts';
import { focusOf, scenarioOf } from '../../../../src/workshop/raft/figure/scenario.ts';
import type { Replay } from '../../../../src/workshop/raft/judge/replay.ts';
import type { ClusterEvent, EventBody } from '../../../../src/workshop/raft/sim/events.ts';
import { eventCaptions } from '../../chapters/sentences.ts';

const at = (node: number, body: EventBody, line?: number): ClusterEvent => ({
  ...body,
  node,
  atMs: 0,
  line,
});
const ping = (id: number) =>
  ({ id, from: 1, to: 2, kind: 'peer', json: `{"type":"ping","n":${id}}` }) as const;

const REPLAY: Replay = {
  servers: 2,
  earlier: [at(1, { type: 'save', json: '{"term":1,"vote":1}' })],
  events: [
    at(1, { type: 'leads', term: 1 }),
    at(1, { type: 'send', message: ping(0) }, 2),
    at(1, { type: 'send', message: ping(1) }),
    at(2, { type: 'receive', message: ping(1) }),
    at(1, { type: 'save', json: '{"term":2,"vote":1}' }),
    at(1, { type: 'crash' }),
    at(2, { type: 'receive', message: ping(0) }),
    at(2, { type: 'receive', message: ping(0) }),
    at(1, { type: 'start', json: '{"term":2,"vote":1}' }),
  ],
  property: 'error',
  message: 'It fails.',
  evidence: [],
  notes: [{ event: 2, message: 'A note.' }],
  divergence: 1,
};

test('the text form has a row for each arrival and each action', () => {
  expect(describeReplay(REPLAY, 'one\n  two').split('\n')).toEqual([
    '  (The start of the run is not shown.)',
    '  S1 leads term 1',
    '  S1 -> S2: ping n: 1',
    '      * A note.',
    '  S1 saves term: 2',
    '  S1 crashes',
    '  S1 -> S2 (delayed): ping n: 0',
    '  S1 -> S2 (duplicate): ping n: 0',
    '  S1 restarts',
    'It fails.',
    'Line 2: two',
  ]);
});

test('a note on a send stays with its message when the handler continues', () => {
  const events = [
    at(1, { type: 'send', message: ping(0) }),
    at(1, { type: 'crash', unsaved: '1' }),
    at(2, { type: 'receive', message: ping(0) }),
  ];
  const rows = rowsOf({ ...REPLAY, events, notes: [{ event: 0, message: 'A note.' }] });
  expect(rows.map(({ kind }) => kind)).toEqual(['chip', 'message', 'note', 'verdict']);
});

test('a lane is interrupted from a crash to the restart', () => {
  expect(lanesOf(REPLAY)).toEqual([1, 2]);
  expect(outagesOf(rowsOf(REPLAY))).toEqual([{ event: 5, node: 1, from: 4, to: 7 }]);
});

test('a restart keeps only the saved state, and the last step is the verdict', () => {
  const scenario = scenarioOf(REPLAY);
  const captions = eventCaptions(scenario);
  let servers = scenario.initial;
  const steps = run(scenario, scriptOf(scenario)).entries.map((entry) => {
    servers = scenario.project(servers, entry);
    const leads = servers.some((server) => isLeader(servers, server));
    return { leads, caption: captions[entry.index] };
  });
  expect(steps.findLastIndex(({ leads }) => leads)).toBe(4);
  expect(servers[0]).toMatchObject({ saved: '{"term":2,"vote":1}', term: undefined });
  expect(steps[2]?.caption).toMatchInlineSnapshot(`"S1 sends ping to S2. A note."`);
  expect(steps.at(-1)?.caption).toBe('It fails.');
  expect(focusOf(REPLAY, steps.length)).toBe(REPLAY.divergence);
});

test('the replay is summarized by its remarks and key events, and ends on the verdict', () => {
  const player = new Player(scenarioOf(REPLAY));
  player.seek(0);
  const sentences = player.stepsAhead().map(({ caption }) => captionText(caption));
  expect(sentences).toMatchInlineSnapshot(`
    [
      "S1 becomes the leader of term 1.",
      "A note.",
      "S1 crashes. Its variables and timers are lost.",
      "It fails.",
    ]
  `);
});

test('a deleted entry stays visible until the log changes again, whatever fields are known', () => {
  const log = Array.from({ length: 40 }, (_, index) => {
    const call = { kind: 'put', key: index % 2 ? '__proto__' : '', value: '' } as const;
    return { index, request: { client: 101, seq: index, call } };
  });
  const states = [
    { event: -1, node: 2, state: { log } },
    { event: 3, node: 2, state: { log: log.slice(0, 20) } },
    { event: 6, node: 2, state: { log: log.slice(0, 20), commitIndex: 0 } },
    { event: 7, node: 2, state: { log: log.slice(0, 21) } },
  ];
  const player = new Player(scenarioOf({ ...REPLAY, states }));
  const frames = [0, 4, 7, 8].map((cursor) => player.stateAt(cursor));
  const cells = (index: number) => frames.map(([, server]) => cellAt(server!, index));
  expect(cells(39).map(({ kind }) => kind)).toEqual(['entry', 'ghost', 'ghost', 'none']);
  expect(
    cells(0)
      .slice(1, 3)
      .map(({ reach }) => reach),
  ).toEqual(['appended', 'committed']);
  expect(logTableOf(frames[1]!, indexesOf(frames), false).notableIndex).toBe(20);
  expect([0, 1].map((index) => cellAt(frames[0]![1]!, index).label)).toEqual(['""=""', '__p…=""']);
  expect(frames[1]!.flatMap(statusLines)).toEqual(['won term 1', '', '', '']);
});

test('the election example does what its captions say', async () => {
  const { recording, steps } = await exampleOf('election');
  const player = new Player(scenarioOf(recording));
  expect(
    steps.map(({ at, node }) => statusLines(player.stateAt(at)[node - 1]!).join(', ')),
  ).toEqual([
    'candidate, term 1, voted for S1',
    'follower, term 1, voted for S1',
    'follower, term 1, voted for S1',
    'leader, term 1, voted for S1',
    'follower, term 1, voted for S3',
  ]);
});

test('the repair example does what its captions say', async () => {
  const { recording } = await exampleOf('repair');
  const messages = rowsOf(recording).flatMap((row) =>
    row.kind === 'message' ? JSON.parse(row.message.json) : [],
  );
  expect(messages).toMatchObject([
    { term: 4, prevLogIndex: 2, prevLogTerm: 3, entries: [] },
    { success: false },
    { prevLogIndex: 1, entries: [{ term: 3 }] },
    { success: true, index: 2 },
  ]);
  const [repaired] = new Player(scenarioOf(recording)).state;
  expect([1, 2, 3].map((index) => cellAt(repaired!, index))).toMatchObject([
    { term: 1, reach: 'committed' },
    { term: 3, reach: 'committed', replacedTerm: 2 },
    { term: 2, kind: 'ghost' },
  ]);
});

test('playback shows each remark, and no row appears under the sentence of a later one', () => {
  const scenario = scenarioOf(REPLAY);
  const player = new Player(scenario);
  expect(missingPhrases(scenario, player.run)).toEqual([]);
  const steps = player.stepsOf(0);
  expect(steps.map(({ caption }) => captionText(caption))).toContain('A note.');
  for (const { phrase, motionMs } of steps) expect([phrase, motionMs]).toEqual([undefined, 0]);
});
