// Tests the trials of the Raft and transaction chapters with their experiments and other edits.

import { describe, expect, test } from 'vitest';
import { trial as election } from '../../../src/chapters/distribution/election/trial.ts';
import { trial as replication } from '../../../src/chapters/distribution/replication/trial.ts';
import { trial as mvcc } from '../../../src/chapters/transactions/mvcc/trial.ts';
import { trial as serializable } from '../../../src/chapters/transactions/serializable/trial.ts';
import type { AnyTrial } from '../../../src/kit/code/trial.ts';
import { Random } from '../../../src/kit/engine.ts';
import { scriptOf } from '../../../src/kit/play/history.ts';
import { opened } from '../kit/code/replays.ts';

type Change = readonly [find: string | RegExp, replace: string];

interface Cases {
  readonly trial: AnyTrial;
  /** The harm of each experiment. */
  readonly experiments: readonly RegExp[];
  readonly harmful: readonly (readonly [...Change, harm: RegExp])[];
  readonly harmless: readonly Change[];
}

const CANDIDATES = 30;
const ACTIONS_MAX = 5;
const TWO_LEADERS = /^. and . are both leaders of term \d/;
const LOST_WRITE = /The acknowledged write x = 1 is lost/;
const DOUBLE_BOOKING = /both told that they have the room at 10:00/;
const QUORUM = 'leadership.quorum(matchOf)';

const CASES: readonly Cases[] = [
  {
    trial: election,
    experiments: [TWO_LEADERS, /halts, because the leader, E, has told it to overwrite/],
    harmful: [
      ["return 'granted'", "return 'voted already'", /still have no leader/],
      ['message.term < core.term', 'message.term <= core.term', /still have no leader/],
      ['message.term > core.term', 'message.term >= core.term', TWO_LEADERS],
      ['core.vote === 0 &&', 'core.vote === 0 ||', TWO_LEADERS],
      ['message.lastIndex, message.lastTerm', 'message.lastIndex, message.term', /halts/],
    ],
    harmless: [
      ["'voted already'", "'log is behind'"],
      [/isFree/g, 'mayVote'],
      [' && core.vote !== from', ''],
      [/( {2}if \(!isFree.*?\n)(.*)( {2}return 'granted')/s, '$2$1$3'],
    ],
  },
  {
    trial: replication,
    experiments: [LOST_WRITE, /the client gives up on its write x = 1/],
    harmful: [
      [QUORUM, 'Math.max(...leadership.peers.map(matchOf))', LOST_WRITE],
      [QUORUM, 'core.log.lastIndex', LOST_WRITE],
      ['core.commitTo(index);', '', /the client gives up/],
      [QUORUM, `${QUORUM} - 1`, /the client gives up on its read/],
    ],
    harmless: [
      ['!== core.term', '< core.term'],
      ['leadership.isDue = true;', ''],
      [QUORUM, 'leadership.quorum((server) => server.matchIndex)'],
    ],
  },
  {
    trial: serializable,
    experiments: [DOUBLE_BOOKING, DOUBLE_BOOKING],
    harmful: [
      ['snapshot.hasChanged(key)', 'false', DOUBLE_BOOKING],
      ['return changed;', 'return undefined;', DOUBLE_BOOKING],
      ['snapshot.changeIn(span)', 'key', /she is the only user/],
    ],
    harmless: [
      [/this.#trace.*/, ''],
      [/(?<!\w)changed/g, 'conflict'],
      ['changeIn(span)', 'changeIn({ start: span.start, end: undefined })'],
    ],
  },
  {
    trial: mvcc,
    experiments: [/after write 1 sees crab at/, /after write 1 sees no crab/],
    harmful: [
      ['> this.#view.sequence', '> this.#view.sequence + 1', /after write 1 sees/],
      [/this.#skipDeleted\(\);\s+this.#skipShown\(\);/, 'entries.next();', /there was no ray/],
      ['this.#atShown = true;', '', /sees \w+ 12 times/],
    ],
    harmless: [
      ['this.#skipNewer();', 'entries.next();'],
      ['entries.sequence > this.#view.sequence', '!(entries.sequence <= this.#view.sequence)'],
    ],
  },
];

for (const { trial, experiments, harmful, harmless } of CASES)
  describe(trial.scenario.id, { timeout: 120_000 }, () => {
    for (const [index, { label }] of trial.experiments.entries())
      test(`${label}: one of the first runs shows the harm`, async () => {
        const { editable } = await opened(trial.scenario.id);
        const runs = await expectHarm(
          trial,
          editable!.experiments[index]!.text,
          experiments[index]!,
        );
        expect(runs).toBeLessThanOrEqual(3);
      });

    for (const [find, replace, harm] of harmful)
      test(`replacing ${find} with “${replace}” does harm`, async () => {
        await expectHarm(trial, await edited(trial, [find, replace]), harm);
      });

    for (const change of harmless)
      test(`replacing ${change[0]} with “${change[1]}” raises no alarm`, async () => {
        expect(await firstAlarm(trial, await edited(trial, change))).toBeUndefined();
      });

    test('no candidate fails on the original engine', async () => {
      expect(await firstAlarm(trial, undefined)).toBeUndefined();
    });
  });

async function edited(trial: AnyTrial, [find, replace]: Change): Promise<string> {
  const { text } = (await opened(trial.scenario.id)).editable!;
  const changed = text.replace(find, replace);
  expect(changed).not.toBe(text);
  return changed;
}

/** Returns the number of runs that the search took. */
async function expectHarm({ scenario }: AnyTrial, text: string, harm: RegExp): Promise<number> {
  const engine = await opened(scenario.id, text);
  const verdict = await engine.search(scriptOf(scenario), () => {});
  if (verdict.kind !== 'failure') expect.fail(JSON.stringify(verdict));
  const { failure, run } = verdict;
  expect(failure.harm?.sentence).toMatch(harm);
  expect(failure.broken.cursor).toBeLessThanOrEqual(failure.harm!.cursor);
  expect(failure.broken.sentence.length).toBeLessThanOrEqual(140);
  expect(failure.harm!.sentence.length).toBeLessThanOrEqual(140);
  expect(run.history.actions.length).toBeLessThanOrEqual(ACTIONS_MAX);
  expect(run.history.actions.map(scenario.parse)).toEqual(run.history.actions);
  return verdict.runs;
}

/** Runs a fixed number of candidates, because a search runs as many as time allows. */
async function firstAlarm(trial: AnyTrial, text: string | undefined) {
  const engine = await opened(trial.scenario.id, text);
  const random = new Random(1);
  for (let attempt = 0; attempt < CANDIDATES; attempt++) {
    const history = { ...scriptOf(trial.scenario), ...trial.candidate(attempt, random) };
    const { run, failure, error = run.error } = await engine.run(history);
    if (failure || error) return { history, failure, error };
  }
  return undefined;
}
