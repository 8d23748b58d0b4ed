// Applies every fault at every moment of the put, and compares what the figure has drawn and said
// with what then happens.

import { expect, test } from 'vitest';
import {
  COORDINATORS,
  SERVERS,
  STORAGE,
} from '../../../../src/chapters/operation/one-put/events.ts';
import {
  copyOn,
  hasBackgroundWork,
  hasMajority,
  isPutting,
  running,
} from '../../../../src/chapters/operation/one-put/projection.ts';
import { onePut, SEND, SETTLE } from '../../../../src/chapters/operation/one-put/scenario.ts';
import type { PutAction } from '../../../../src/chapters/operation/one-put/world.ts';
import { Fold, Random } from '../../../../src/kit/engine.ts';
import { checkRun } from '../../../../src/kit/play/check-scenario.ts';
import { actionsAt, run, scriptOf } from '../../../../src/kit/play/history.ts';
import { Narration } from '../../../../src/kit/play/narration.ts';
import { captionOf, captionText } from '../../../../src/kit/text/caption.ts';

type Played = ReturnType<typeof play>;
type Moment = ReturnType<typeof momentsOf>[number];
type Untimed = { readonly do: string; readonly isLucky?: boolean };

function play(actions: readonly PutAction[]) {
  const result = run(onePut, { ...scriptOf(onePut), actions });
  expect(result.error, JSON.stringify(actions)).toBeUndefined();
  const fold = new Fold(onePut.initial, onePut.project, result.entries);
  const stateAt = (cursor: number) => fold.at(cursor);
  const steps = new Narration(onePut, result, stateAt).stepsOf(actions.length - 1);
  return { ...result, stateAt, steps, state: stateAt(result.entries.length) };
}

/** The cursor positions at which playback can be seen, each with the time until the next. */
function momentsOf({ entries }: Played) {
  return entries.flatMap(({ timeTicks }, nth) => {
    const gapTicks = (entries[nth + 1]?.timeTicks ?? timeTicks + 2) - timeTicks;
    return gapTicks > 0 ? { cursor: nth + 1, afterTicks: gapTicks >> 1 } : [];
  });
}

/** Applies an action at a moment, checks the result, and returns it. */
function strike(before: Played, { cursor, afterTicks }: Moment, action: Untimed): Played {
  const timed = action.do === 'settle' ? action : { ...action, afterTicks };
  const after = play(actionsAt(before, cursor, timed as PutAction, onePut.shorten));
  const where = JSON.stringify(after.history.actions);
  const [shown, { state, steps }] = [before.stateAt(cursor), after];
  checkRun(onePut, after);
  expect(after.entries.slice(0, cursor), where).toEqual(before.entries.slice(0, cursor));
  if (action.do === 'settle') {
    expect(hasBackgroundWork(state), where).toBe(false);
    return after;
  }
  const result = captionText(steps.at(-1)!.caption);
  const read = steps.findIndex(({ name }) => name === 'Read');
  if (read > 0) {
    const first = Math.max(steps[read]!.from ?? 0, steps[read - 1]!.end);
    const screens = [first, first + 1].map((one) => after.stateAt(one).client);
    expect(screens, `the client reads from the start of that step: ${where}`).toContain('reading');
  }
  if (process.env['SHOW_STORIES'])
    for (const { phrase = '', caption } of steps)
      console.log(`STORY ${captionText(captionOf(phrase))} | ${captionText(caption)}`);
  expect(steps[0]!.name, where).toBe(action.do === 'restart' ? 'Restart' : 'Crash');
  expect(
    steps.some(({ name }) => name === 'Wait'),
    where,
  ).toBe(!hasMajority(state));
  if (!state.key) return after;

  if (!hasMajority(state)) expect(result, where).toContain('Without a majority');
  else if (running(state, STORAGE).length === 0) expect(result, where).toContain('the read waits');
  else {
    const isFound = state.client === 'found';
    expect(result, where).toContain(isFound ? 'The read finds' : 'is lost');
    expect(result.includes('never told OK'), where).toBe(state.began.done === undefined);
    for (const node of running(state)) expect(!!copyOn(state, node), where).toBe(isFound);
    expect(state.flights, where).toEqual([]);
    const cargos = after.entries.slice(cursor).map(({ event }) => 'cargo' in event && event.cargo);
    expect(cargos.includes('nothing'), where).toBe(!isFound);
    expect(state.fate === 'survives', where).toBe(isFound);
    if (shown.fate === 'survives' || state.began.done) expect(isFound, where).toBe(true);
    if (action.do === 'blackout' && shown.fate !== 'survives')
      expect(isFound, where).toBe(shown.fate === 'may be lost' && action.isLucky);
  }
  // A copy that was drawn on disk is there after the crash, and an unsynced one only by luck.
  const struck = after.stateAt(momentsOf(after).find((one) => one.cursor > cursor)!.cursor);
  for (const { node, file, status } of shown.copies) {
    const now = struck.copies.find((copy) => copy.node === node && copy.file === file)?.status;
    if (status === 'durable') expect(now, where).toBe('durable');
    if (status === 'volatile' && struck.down.includes(node) && !action.isLucky)
      expect(now, where).toBe('lost');
  }
  return after;
}

const CUTS = [false, true].map((isLucky) => ({ do: 'blackout', isLucky }));

test('every fault at every moment of the put and of the background work', {
  timeout: 300_000,
}, () => {
  const plain = play([SEND, SETTLE]);
  const fates = new Set();
  for (const moment of momentsOf(plain)) {
    fates.add(plain.stateAt(moment.cursor).fate);
    for (const fault of [...CUTS, ...SERVERS.map((node) => ({ do: 'crash', node }))])
      strike(plain, moment, fault);
  }
  expect([...fates]).toEqual(['is lost', 'may be lost', 'survives']);
});

test('random series of faults, each at a random moment of the previous one', {
  timeout: 300_000,
}, () => {
  for (let seed = 0; seed < Number(process.env['SEEDS'] ?? 60); seed++) {
    const random = new Random(seed);
    const pick = <T>(list: readonly T[]): T => list[random.below(list.length)]!;
    const stopped = SERVERS.filter(() => random.below(8) === 0);
    let shown = play([
      ...stopped.map((node) => ({ do: 'crash', node, afterTicks: 0 }) as const),
      SEND,
    ]);
    for (let count = 0; count < 5; count++) {
      const moment = pick(
        momentsOf(shown).filter(({ cursor }) => cursor > shown.spans.at(-1)!.first),
      );
      const state = shown.stateAt(moment.cursor);
      const node = pick([...SERVERS, ...COORDINATORS, ...state.down.filter((one) => one < 100)]);
      const toggle = { do: state.down.includes(node) ? 'restart' : 'crash', node };
      const canFlush = hasBackgroundWork(state) && hasMajority(state) && !isPutting(state);
      const others = [...(state.down.length < 7 ? CUTS : []), ...(canFlush ? [SETTLE] : [])];
      shown = strike(shown, moment, pick<Untimed>([toggle, toggle, toggle, toggle, ...others]));
    }
  }
});
