import { describe, expect, test } from 'vitest';
import {
  CRASHING_PAYMENT,
  FOR_TICKS,
  OTHER_PAYMENT as others,
  PAYMENT as ours,
  parseTwoPhase,
  switchOf,
  WAIT as wait,
} from '../../../../../src/chapters/distribution/commit/two-phase/actions.ts';
import {
  isDown,
  isQuiet,
  type TwoPhaseState,
} from '../../../../../src/chapters/distribution/commit/two-phase/projection.ts';
import {
  BLOCKED,
  START as start,
  twoPhase,
} from '../../../../../src/chapters/distribution/commit/two-phase/scenario.ts';
import {
  COORDINATORS,
  isBetweenServers,
  type TwoPhaseAction,
} from '../../../../../src/chapters/distribution/commit/two-phase/world.ts';
import { Fold } from '../../../../../src/kit/engine.ts';
import { resultOfRun } from '../../../../../src/kit/exercise/history.ts';
import { checkRewind } from '../../../../../src/kit/play/check-scenario.ts';
import { run, scriptOf } from '../../../../../src/kit/play/history.ts';
import { Narration } from '../../../../../src/kit/play/narration.ts';
import { captionText } from '../../../../../src/kit/text/caption.ts';

const [coordinator = 0] = COORDINATORS;

const balancesIn = ({ accounts }: TwoPhaseState) => accounts.map(({ balance }) => balance);
const hasRecord = ({ records }: TwoPhaseState, node: number, label: string, concept?: string) =>
  records.some(
    (one) => one.node === node && one.label === label && one.concept === (concept ?? one.concept),
  );

/** Returns the rules that a drawn state of the first transfer breaks. */
function flawsIn(state: TwoPhaseState): string[] {
  const isDecided = hasRecord(state, coordinator, 'commit', 'durable');
  return state.accounts.flatMap(({ node, balance, isLocked }) => {
    const [isPrepared, isCommitted, isAborted] = ['prepare', 'commit', 'abort'].map((label) =>
      hasRecord(state, node, label),
    );
    const isInDoubt = state.doubts.some((one) => one.node === node);
    return Object.entries({
      'a balance disagrees with its log': (balance !== 100) !== isCommitted,
      'a lock disagrees with its log': isLocked !== (isPrepared && !isCommitted && !isAborted),
      'a commit precedes the commit point': isCommitted && !isDecided,
      'an abort follows the commit point': isAborted && isDecided,
      'a promise is not durable': isInDoubt && !hasRecord(state, node, 'prepare', 'durable'),
    }).flatMap(([flaw, isPresent]) => (isPresent ? [flaw] : []));
  });
}

/** The claims of the sentences, as tests of the state at the end of their step. */
const CLAIMS: [RegExp, (state: TwoPhaseState, match: string[]) => boolean][] = [
  [/has committed on both/, (state) => balancesIn(state).join() === '70,130'],
  [/^The transfer has aborted/, (state) => !hasRecord(state, coordinator, 'commit')],
  [
    /Ann has \$(\d+), and Bob has \$(\d+)/,
    (state, [, ...said]) => balancesIn(state).join() === said.join(),
  ],
  [/the locks stay/, ({ accounts }) => accounts.some(({ isLocked }) => isLocked)],
  [/No participant is in doubt/, ({ doubts }) => doubts.length === 0],
  [/Each participant locks/, ({ doubts }) => doubts.length === 2],
  [/has a commit record/, (state) => hasRecord(state, coordinator, 'commit', 'durable')],
  [/has no commit record/, (state) => !hasRecord(state, coordinator, 'commit')],
  [/^([ABC]) crashes/, (state, [, name]) => isDown(state, ' ABC'.indexOf(name!))],
];

/** Checks every state and step of a run, and returns its last state and sentence. */
function check(actions: readonly TwoPhaseAction[]) {
  const whole = run(twoPhase, { ...scriptOf(twoPhase), actions });
  const fold = new Fold(twoPhase.initial, twoPhase.project, [...whole.entries]);
  const flaws = whole.entries.flatMap(({ index }) => flawsIn(fold.at(index + 1)));
  const narration = new Narration(twoPhase, whole, (cursor) => fold.at(cursor));
  const steps = actions.flatMap((_, action) => narration.stepsOf(action));
  for (const { caption, phrase = '', end } of steps) {
    const text = captionText(caption);
    if (text.length > 140 || /undefined|^ /.test(`${text} ${phrase}`)) flaws.push(text);
    for (const [pattern, holds] of CLAIMS) {
      const match = pattern.exec(text);
      if (match && !holds(fold.at(end), match)) flaws.push(text);
    }
  }
  expect(flaws, JSON.stringify(actions)).toEqual([]);
  return { state: fold.at(whole.entries.length), sentence: captionText(steps.at(-1)!.caption) };
}

/** The transfer, cut short after each of its events. */
const eventCount =
  resultOfRun(twoPhase, [start, ours]).entries.length -
  resultOfRun(twoPhase, [start]).entries.length;
const beginnings = Array.from({ length: eventCount }, (_, nth) => [
  start,
  { ...ours, events: nth + 1 },
]);

describe('the figure of two-phase commit', () => {
  test('rewinds, including after the coordinator restarts', () => {
    const back = [...BLOCKED, switchOf(coordinator, true).action, wait];
    checkRewind(twoPhase, { ...scriptOf(twoPhase), actions: back });
  });

  test('without its coordinator two participants stay in doubt, and another transfer is refused', () => {
    const { state } = resultOfRun(twoPhase, [...BLOCKED, others]);
    expect(state.doubts.map(({ node }) => node)).toEqual([1, 2]);
    expect(state.accounts.filter(({ isLocked }) => isLocked).map(({ id }) => id)).toEqual([
      101, 201,
    ]);
    expect(state.requests.map(({ outcome }) => outcome)).toEqual(['pending', 'aborted']);
  });

  test('without a crash both transfers complete', () => {
    const { state } = resultOfRun(twoPhase, [start, ours, others]);
    expect(balancesIn(state)).toEqual([60, 140]);
  });

  test.each([1, 2, coordinator])(
    'node %i can crash at any moment, and its restart ends the transfer',
    { tags: 'extended' },
    (node) => {
      for (const beginning of beginnings) {
        const faults = [false, true].map((isOff) => switchOf(node, isOff).action);
        const { state } = check([...beginning, ...faults]);
        expect(state.accounts.some(({ isLocked }) => isLocked)).toBe(false);
        expect(balancesIn(state)).toEqual(
          hasRecord(state, coordinator, 'commit') ? [70, 130] : [100, 100],
        );
      }
    },
  );

  test.each([0, 1])('after %i transfers, a crash loses a decision that is not synced', (count) => {
    const earlier = [start, ...Array<TwoPhaseAction>(count).fill(ours)];
    const faults = [false, true].map((isOff) => switchOf(coordinator, isOff).action);
    const undecided = beginnings
      .map(([, cut]) => [...earlier, cut!])
      .filter((actions) =>
        hasRecord(resultOfRun(twoPhase, actions).state, coordinator, 'commit', 'volatile'),
      );
    expect(undecided.length).toBeGreaterThan(0);
    for (const actions of undecided) {
      const { state, entries } = resultOfRun(twoPhase, [...actions, ...faults]);
      expect(balancesIn(state)).toEqual(count ? [70, 130] : [100, 100]);
      const orders = entries.filter(
        ({ event }) => event.type === 'net.send' && event.note === 'commit',
      );
      expect(orders).toHaveLength(2 * count);
    }
  });

  test('an interrupted transfer stops at the moment that was drawn', () => {
    const whole = resultOfRun(twoPhase, [start, ours]).entries;
    for (const beginning of beginnings) {
      const { entries } = resultOfRun(twoPhase, beginning);
      expect(entries).toEqual(whole.slice(0, entries.length));
    }
  });

  test('a dropped prepare or vote aborts the transfer, and a later loss only delays it', () => {
    for (const beginning of beginnings) {
      const { messages } = resultOfRun(twoPhase, beginning).state.cluster.network;
      for (const { id, name } of messages.filter(
        (one) => one.fate === 'flying' && isBetweenServers(one),
      )) {
        const { state, sentence } = check([
          ...beginning,
          { do: 'drop', message: id, forTicks: FOR_TICKS },
        ]);
        const isEarly = name === 'prepare' || name === 'vote';
        expect(balancesIn(state)).toEqual(isEarly ? [100, 100] : [70, 130]);
        expect(sentence).toMatch(
          isEarly ? /has aborted/ : /has committed|No participant is in doubt/,
        );
        expect(isQuiet(state)).toBe(true);
      }
    }
  });

  test('a restarted coordinator does not repeat the decision of an earlier transfer', () => {
    const actions = [start, ours, CRASHING_PAYMENT, switchOf(coordinator, true).action];
    const { entries } = resultOfRun(twoPhase, actions);
    const orders = entries.flatMap(({ event }) =>
      event.type === 'net.send' && event.name === 'decision' ? [event.note] : [],
    );
    expect(orders).toEqual(['commit', 'commit', 'abort', 'abort']);
  });

  test('the figure explains a request that a restarted coordinator rejects', () => {
    const faults = [false, true].map((isOff) => switchOf(coordinator, isOff).action);
    expect(check([start, ...faults, ours]).sentence).toContain('C has restarted');
    expect(balancesIn(check([start, ...faults, ours, ours]).state)).toEqual([70, 130]);
  });

  test('links accept only valid actions', () => {
    for (const action of [start, ours, others, switchOf(coordinator, false).action])
      expect(parseTwoPhase(action)).toEqual(action);
    for (const other of [
      { ...ours, crashes: 1 },
      { ...ours, amount: -5 },
      { ...ours, coordinator: 1 },
      { do: 'disk', node: 1, fault: 'lie' },
      'pay',
    ])
      expect(parseTwoPhase(other)).toBeUndefined();
  });
});
