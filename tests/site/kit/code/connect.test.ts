// Tests the instrumented engine on the election. connect.long.test.ts covers every scenario.

import { expect, test } from 'vitest';
import { election } from '../../../../src/chapters/distribution/election/scenario.ts';
import { scriptOf } from '../../../../src/kit/play/history.ts';
import { expectSameRun, opened } from './replays.ts';

const DECIDE_VOTE = { path: 'engine/raft/candidate.ts', symbol: 'decideVote' };

test('a replay has the figure’s hash, and a vote shows the call that decided it', async () => {
  const engine = await opened(election.id);
  const history = scriptOf(election);
  const { entries } = await expectSameRun(engine, election, history);
  const { index, node } = entries.find(({ event }) => event.type === 'raft.vote')!;
  const [call] = await engine.callsIn(history, index, index + 1, DECIDE_VOTE);
  expect(call).toMatchObject({ ...DECIDE_VOTE, cursor: index, node });
  const result = call!.observations.at(-1)!;
  expect(result).toMatchObject({ expression: 'return', value: "'granted'" });
  const { text } = await engine.sourceOf(DECIDE_VOTE);
  expect(text.split('\n')[result.line]).toContain("'granted'");

  const pending = engine.run(history);
  engine.close();
  await expect(pending).rejects.toMatchObject({ name: 'AbortError' });
});
