// Tests the instrumented engine on the election. connect.long.test.ts covers every scenario.

import { expect, test } from 'vitest';
import { election } from '../../../../src/chapters/distribution/election/scenario.ts';
import { scriptOf } from '../../../../src/kit/play/history.ts';
import { codeOfSteps } from '../../../../src/tools/code/step-code.ts';
import { expectSameRun, opened } from './replays.ts';

const DECIDE_VOTE = { path: 'engine/raft/candidate.ts', symbol: 'decideVote' };

test('a replay has the figure’s hash, and a vote shows the call that decided it', {
  tags: 'extended',
}, async () => {
  const engine = await opened(election.id);
  const history = scriptOf(election);
  const run = await expectSameRun(engine, election, history);
  const at = run.entries.find(({ event }) => event.type === 'raft.vote')!;
  const step = { action: 0, end: at.index + 1 };
  const steps = [
    { ...step, at },
    step,
    ...['summary', 'raft.commit', 'absent'].map((code) => ({ ...step, code })),
  ];
  const [vote, ...others] = await codeOfSteps(engine, run, steps);
  const lines = (await engine.sourceOf(DECIDE_VOTE)).text.split('\n');
  expect(vote).toMatchObject({
    call: {
      ...DECIDE_VOTE,
      node: at.node,
      decidingLines: [lines.indexOf("  return 'granted';")],
      values: expect.arrayContaining([{ label: 'from', text: 'D' }]),
    },
  });
  expect(others.map(({ kind }) => kind)).toEqual(['unnamed', 'idle', 'missed', 'missed']);
  await expect(codeOfSteps(engine, { ...run, hash: '' }, steps)).rejects.toThrow('differs');

  const pending = engine.run(history);
  engine.close();
  await expect(pending).rejects.toMatchObject({ name: 'AbortError' });
});
