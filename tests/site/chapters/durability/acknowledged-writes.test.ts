import { describe, expect, test } from 'vitest';
import {
  LIED_TO,
  losesNothing,
  losesPromised,
  losesUnsynced,
  SAFE,
  UNSYNCED,
} from '../../../../src/chapters/durability/acknowledged-writes/checks.ts';
import { cues } from '../../../../src/chapters/durability/acknowledged-writes/cues.ts';
import {
  acknowledgmentOf,
  clientWrites,
  type OrdersState,
  recordOf,
  verdictOf,
} from '../../../../src/chapters/durability/acknowledged-writes/projection.ts';
import {
  type Proof,
  prove,
} from '../../../../src/chapters/durability/acknowledged-writes/prove.ts';
import { acknowledgedWrites } from '../../../../src/chapters/durability/acknowledged-writes/scenario.ts';
import { trial } from '../../../../src/chapters/durability/acknowledged-writes/trial.ts';
import type { OrdersAction } from '../../../../src/chapters/durability/acknowledged-writes/world.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { checkCuts, checkRewind } from '../../../../src/kit/play/check-scenario.ts';
import { run, scriptOf } from '../../../../src/kit/play/history.ts';
import { captionFor, mentioning } from '../../../support/captions.ts';

const none: OrdersAction = { do: 'write', sync: 'none' };
const normal: OrdersAction = { do: 'write', sync: 'normal' };
const full: OrdersAction = { do: 'write', sync: 'full' };
const cut: OrdersAction = { do: 'cut' };
const lie: OrdersAction = { do: 'lie', lies: true };
const restart = (survive: 'everything' | 'nothing' | 'torn' | 'chance'): OrdersAction => ({
  do: 'restart',
  survive,
});

const stateOf = (...actions: OrdersAction[]) => resultOfRun(acknowledgedWrites, actions).state;
const told = ({ store }: OrdersState) => clientWrites(store).map(acknowledgmentOf);
const verdicts = ({ store }: OrdersState) =>
  clientWrites(store).map((write) => verdictOf(write, store));

describe('the figure of durability guarantees', () => {
  test('survives a power cut anywhere', { tags: 'extended' }, () =>
    checkCuts({ ...acknowledgedWrites, script: [none, full] }),
  );

  test('rewinds a restart, a failed sync and a lying disk', () => {
    const actions = [none, cut, restart('torn'), full, { do: 'fail-sync' } as const, full, full];
    checkRewind(acknowledgedWrites, { ...scriptOf(acknowledgedWrites), actions });
    checkRewind(acknowledgedWrites, {
      ...scriptOf(acknowledgedWrites),
      actions: [lie, full, cut, restart('chance')],
    });
  });

  test('a write with full durability makes earlier writes durable without notifying their clients', () => {
    const state = stateOf(none, full);
    expect(told(state)).toEqual(['written', 'durable']);
    expect(verdicts(stateOf(none, full, none, cut, restart('nothing')))).toEqual([
      'kept',
      'kept',
      'lost',
    ]);
  });

  test('normal durability syncs automatically once enough data is unsynced', () => {
    expect(told(stateOf(normal, normal, normal))).toEqual(['written', 'written', 'durable']);
  });

  test('a write that survives by chance is shown as kept, whatever was acknowledged', () => {
    expect(verdicts(stateOf(none, none, cut, restart('everything')))).toEqual(['kept', 'kept']);
  });

  test('an unacknowledged write may be kept or lost without breaking a guarantee', () => {
    const midway: OrdersAction[] = [full, { do: 'cut', after: 3 }];
    expect(told(stateOf(...midway))).toEqual(['nothing']);
    expect(verdicts(stateOf(...midway, restart('nothing')))).toEqual(['gone']);
    expect(verdicts(stateOf(...midway, restart('everything')))).toEqual(['kept']);
  });

  test('after a failed sync the store rejects writes, and a failed write may still survive', () => {
    const actions: OrdersAction[] = [full, { do: 'fail-sync' }, full, full];
    expect(told(stateOf(...actions))).toEqual(['durable', 'error', 'error']);
    expect(verdicts(stateOf(...actions, cut, restart('everything')))).toEqual([
      'kept',
      'kept',
      'gone',
    ]);
  });

  test('a lying disk breaks guarantees, and the store sometimes detects it', () => {
    expect(verdicts(stateOf(full, lie, full, cut, restart('nothing')))).toEqual(['kept', 'broken']);
    const refusals = Array.from({ length: 60 }, (_, seed) => {
      const actions = [lie, full, full, full, full, full, cut, restart('chance')];
      const { entries } = run(acknowledgedWrites, {
        ...scriptOf(acknowledgedWrites),
        seed,
        actions,
      });
      return entries.reduce(acknowledgedWrites.project, acknowledgedWrites.initial).store;
    }).filter(({ phase }) => phase === 'refused');
    expect(refusals.length).toBeGreaterThan(0);
    expect(refusals.every(({ refusal }) => refusal?.code === 'FERRIS_CORRUPTION')).toBe(true);
  });

  test('each record is in the page cache, on the disk or lost, in whichever log it was written', () => {
    const records = ({ store }: OrdersState) =>
      clientWrites(store).map((write) => recordOf(write, store));
    expect(records(stateOf(none, full, none))).toEqual(['durable', 'durable', 'volatile']);
    expect(records(stateOf(none, cut, restart('nothing'), full, none))).toEqual([
      'lost',
      'durable',
      'volatile',
    ]);
    expect(records(stateOf(none, cut, restart('torn')))).toEqual(['torn']);
    expect(records(stateOf({ do: 'fail-sync' }, full, full)).at(-1)).toBe('sent');
  });

  test('the lie that the page detects loses order 1 and keeps order 3', () => {
    const { store } = stateOf(...cues.lieDetected.given, ...cues.lieDetected.play);
    const records = clientWrites(store).map((write) => recordOf(write, store));
    expect(records).toEqual(['lost', 'torn', 'durable', 'torn']);
  });

  test('the trial describes the steps that lead to a failure', () => {
    const actions = [none, cut, restart('nothing')];
    const result = run(acknowledgedWrites, { ...scriptOf(acknowledgedWrites), actions });
    const entries = result.entries.map((entry) =>
      entry.event.type === 'store.write.acknowledge'
        ? { ...entry, event: { ...entry.event, durable: true } }
        : entry,
    );
    expect(trial.check({ ...result, entries })?.context?.map(({ sentence }) => sentence)).toEqual([
      'A client sends order 1 with sync none.',
      'A power cut erases the server’s memory.',
    ]);
  });
});

describe('the exercises', () => {
  const unsynced = (...actions: OrdersAction[]) =>
    losesUnsynced(resultOfRun(acknowledgedWrites, actions)).verdict;
  const promised = (...actions: OrdersAction[]) =>
    losesPromised(resultOfRun(acknowledgedWrites, actions)).verdict;

  test('first fault: the solution is right, other runs are not', () => {
    expect(unsynced(...UNSYNCED)).toBe('right');
    expect(unsynced(normal, cut, restart('torn'))).toBe('right');
    expect(unsynced()).toBe('open');
    expect(unsynced(none, cut)).toBe('open');
    expect(unsynced(none, cut, restart('everything'))).toBe('wrong');
    expect(unsynced(full, cut, restart('nothing'))).toBe('wrong');
    expect(unsynced(none, { do: 'cut', after: 2 }, restart('nothing'))).toBe('wrong');
    expect(unsynced(lie, none, cut, restart('nothing'))).toBe('wrong');
  });

  test('second fault: only a lying disk solves it', () => {
    expect(promised(...LIED_TO)).toBe('right');
    expect(promised(none, cut, restart('nothing'))).toBe('wrong');
    expect(promised(full, lie, cut, restart('nothing'))).toBe('wrong');
    expect(promised(lie, full, cut, restart('everything'))).toBe('wrong');
    expect(promised({ do: 'fail-sync' }, full, cut, restart('nothing'))).toBe('wrong');
  });

  test('no fault: fully durable writes survive every power cut, and a weaker history is detected', {
    tags: 'extended',
  }, () => {
    const proof = proofOf(SAFE);
    expect(proof.runs).toBe(proof.runsInAll);
    expect(proof.acknowledged).toBeGreaterThan(0);
    expect(proof.unacknowledgedKept).toBeGreaterThan(0);
    expect(losesNothing(proof).verdict).toBe('right');
    expect(losesNothing(proofOf([full, full])).verdict).toBe('open');
    for (const actions of [
      [full, none, full],
      [normal, normal, normal],
      [full, lie, full, full],
    ])
      expect(losesNothing(proofOf(actions)).verdict).toBe('wrong');
  });

  test('the example run does lose a write', { tags: 'extended' }, () => {
    const { loss } = proofOf([full, full, none]);
    const { entries } = run(acknowledgedWrites, loss?.history ?? scriptOf(acknowledgedWrites));
    const state = entries.reduce(acknowledgedWrites.project, acknowledgedWrites.initial);
    expect(loss?.write).toBe(3);
    expect(verdicts(state)).toEqual(['kept', 'kept', 'lost']);
  });
});

function proofOf(actions: readonly OrdersAction[]): Proof {
  const runs = prove({ ...scriptOf(acknowledgedWrites), actions }, 3);
  let step = runs.next();
  while (!step.done) step = runs.next();
  return step.value;
}

test('a power cut accounts for an order that had not reached the log', () => {
  const play = [normal, { ...cut, after: 1 }];
  expect(captionFor(acknowledgedWrites, { given: [full], play })).toMatch(mentioning('order 2'));
});
