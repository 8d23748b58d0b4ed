// The captions and timing of a press: repeats, and unfinished, continuous and shared steps.

import { describe, expect, test } from 'vitest';
import { acknowledgedWrites } from '../../../../src/chapters/durability/acknowledged-writes/scenario.ts';
import { DELETE, FLUSH, memtable } from '../../../../src/chapters/tree/memtable/scenario.ts';
import { cutAndRestart } from '../../../../src/kit/play/crash.ts';
import { scriptOf } from '../../../../src/kit/play/history.ts';
import { type AnyPlayer, Player } from '../../../../src/kit/play/player.svelte.ts';
import type { AnyAction, AnyScenario } from '../../../../src/kit/play/scenario.ts';
import { captionText } from '../../../../src/kit/text/caption.ts';
import { storageLab } from '../../../../src/systems/store/lsm/scenario.ts';
import { narrated, settle, useFrames, watch, write } from './played.ts';

useFrames();

function playerOf(scenario: AnyScenario): AnyPlayer {
  return Object.assign(new Player(scenario), { shortensRepeats: true });
}

/** Plays a press, and also returns those of its sentences that have not been shown. */
function press(player: AnyPlayer, action: AnyAction | (() => void)) {
  if (typeof action === 'function') action();
  else player.act(action);
  const sentences = player.sentencesAhead();
  const { ms, captions } = watch(player);
  return { ms, captions, sentences, omitted: sentences.filter((one) => !captions.includes(one)) };
}

const put = (key: string) => ({ do: 'put', key, value: '1' });

describe('a repeat', () => {
  test('takes two to five seconds with any key, and ends on its result', () => {
    const player = playerOf(storageLab);
    expect(press(player, put('aardvark')).captions).toHaveLength(4);
    player.reset();
    const { ms, captions } = press(player, put('zebra'));
    expect(ms).toBeGreaterThanOrEqual(2000);
    expect(ms).toBeLessThanOrEqual(5000);
    expect(captions).toEqual([expect.stringMatching(/zebra.*…$/), expect.stringMatching(/zebra/)]);
  });

  test('still narrates a new step', () => {
    const player = playerOf(storageLab);
    let played = press(player, put('0'));
    for (
      let nth = 1;
      player.state.frozen === undefined && !/flush/.test(played.sentences.join());
      nth++
    )
      played = press(player, put(`key ${nth}`));
    expect(played.captions).toContain(played.sentences[0]);
  });

  test('still narrates a changed setting', () => {
    const player = playerOf(acknowledgedWrites);
    const isBrief = (sync: string) =>
      press(player, { do: 'write', sync } as AnyAction).captions.some((one) => one.endsWith('…'));
    expect(['none', 'none', 'normal'].map(isBrief)).toEqual([false, true, false]);
    const replaced = playerOf(narrated);
    const replace = (count: number) =>
      press(replaced, () => replaced.actInstead([write(count), write(2)]));
    expect([1, 1, 3].map((count) => replace(count).omitted.length)).toEqual([0, 1, 0]);
  });

  test('still narrates another outcome of the same code', () => {
    const player = playerOf({
      ...narrated,
      narrate: ({ before }) => [
        {
          caption: before.numbers.length < 6 ? 'The order has survived.' : 'The order was lost.',
          code: 'same',
        },
        { caption: 'Done.' },
      ],
    });
    expect([1, 2, 3].map(() => press(player, write(2)).omitted.length)).toEqual([0, 1, 0]);
  });

  test('follows Step, but not a cue or an interrupted press', () => {
    const player = playerOf(narrated);
    const history = { ...scriptOf(narrated), actions: [write(2)] };
    player.showCue({ history, steps: [{ action: 0, index: 0, count: 3 }], cursor: 1 }, true);
    settle(player);
    player.reset();
    player.act(write(2));
    watch(player, 300);
    player.reset();
    expect(press(player, write(2)).omitted).toEqual([]);

    const stepped = playerOf(narrated);
    stepped.forward();
    settle(stepped);
    expect(press(stepped, write(1)).omitted).toEqual(['begin 1']);
  });

  test('keeps every sentence in Replay, in a cue and after a pause', () => {
    const player = playerOf(narrated);
    press(player, write(2));
    expect(press(player, () => player.play()).omitted).toEqual([]);
    const { history } = player.run;
    const cue = { history, steps: player.stepsOf(1).slice(0, 2), cursor: player.length };
    expect(press(player, () => player.showCue(cue, true)).omitted).toEqual([]);
    player.act(write(2));
    watch(player, 300);
    player.pause();
    expect(captionText(player.caption)).toBe('begin 2');
  });

  test('is as slow as before in an exercise, and for an action that keeps its pace', () => {
    for (const [player, action] of [
      [new Player(narrated), write(2)],
      [playerOf({ ...narrated, keepsPace: () => true }), write(2)],
    ] as const) {
      press(player, action);
      expect(press(player, action).omitted).toEqual([]);
    }
  });
});

describe('a phrase', () => {
  const phrased: AnyScenario = {
    ...narrated,
    narrate: ({ entries }) => [
      { caption: 'The write begins.', phrase: 'Beginning', at: entries[1] },
      { caption: 'The write ends.', phrase: 'Ending', isContinuous: true, motionMs: 3000 },
    ],
  };

  test('covers its sentence for two seconds, or for its motion, until playback stops', () => {
    const { ms, captions } = press(playerOf(phrased), write(3));
    expect(captions).toEqual(['Beginning', 'Ending', 'The write ends.']);
    expect(ms).toBe(5000);
  });

  test('gives way to the sentence on Pause and on Step', () => {
    for (const stop of ['pause', 'forward'] as const) {
      const player = playerOf(phrased);
      player.act(write(3));
      watch(player, 500);
      player[stop]();
      expect(settle(player)).toBe('The write begins.');
      player.forward();
      expect(watch(player).captions).toEqual(['The write ends.']);
    }
  });

  test('is omitted from a repeat', () => {
    const player = playerOf(phrased);
    press(player, write(3));
    expect(press(player, write(3)).captions).toEqual(['Playing “write 3”…', 'The write ends.']);
  });
});

describe('a press at the prompt', () => {
  test('first narrates the script’s unfinished steps', () => {
    const player = playerOf(acknowledgedWrites);
    const { captions } = press(player, { do: 'write', sync: 'none' } as AnyAction);
    expect(captions).toContain(player.stepsOf(3).at(-1)!.phrase);
  });

  test('acts at once if the scenario says so', () => {
    const player = playerOf({ ...narrated, poster: () => 1, atOnce: () => true });
    expect(press(player, write(2)).sentences).toEqual(['begin 2', 'end 2']);
  });

  test('acts at once if it is a power cut', () => {
    const player = playerOf(acknowledgedWrites);
    cutAndRestart(player, { do: 'restart', survive: 'nothing' });
    expect(player.stepsAhead().map(({ action }) => action)).not.toContain(3);
  });
});

test('a flush narrates each table that it writes', () => {
  const player = playerOf(memtable);
  press(player, DELETE);
  const { captions } = press(player, FLUSH);
  expect(player.state.tables).toHaveLength(2);
  for (const { number } of player.state.tables)
    expect(captions.join(' ').toLowerCase()).toContain(`table ${number}`);
});

describe('a continuous step', () => {
  const writing = (player: AnyPlayer) =>
    player.stepsOf(player.run.spans.length - 1).find(({ isContinuous }) => isContinuous)!;

  test('keeps its progress through a pause, and has none at its end', () => {
    const player = playerOf(memtable);
    player.act(FLUSH);
    while (!((player.between?.progress ?? 0) > 0.4)) watch(player, 100);
    player.pause();
    const { progress, before, after } = player.between!;
    expect([before.frozen?.number, after.frozen?.number]).toEqual([undefined, 1]);
    player.play();
    watch(player, 100);
    expect(player.between?.progress).toBeGreaterThan(progress);
    settle(player);
    expect(player.between).toBeUndefined();
  });

  test('can be rested in, even without events, and Step then completes it', () => {
    const narrate = () => [
      { caption: 'moving', isContinuous: true, motionMs: 1000 },
      { caption: 'done' },
    ];
    const player = playerOf({ ...narrated, narrate });
    press(player, write(2));
    player.restInside(writing(player), 0.25);
    expect([player.between?.progress, captionText(player.caption)]).toEqual([0.25, 'moving']);
    player.forward();
    expect([settle(player), player.between]).toEqual(['moving', undefined]);
  });

  test('does not move again after its details, or with reduced motion', () => {
    const player = playerOf(memtable);
    press(player, FLUSH);
    player.showStep(player.stepsOf(player.step!.action).findLast(({ isDetail }) => isDetail)!);
    player.forward();
    while (player.isMoving) expect(watch(player, 100) && player.between).toBeUndefined();
    player.setReducedMotion(true);
    press(player, () => player.seek(player.length));
    player.play();
    while (player.isMoving) expect(watch(player, 100) && player.between).toBeUndefined();
  });
});

describe('a link', () => {
  async function opened(scenario: AnyScenario, link: string): Promise<AnyPlayer> {
    const player = playerOf(scenario);
    await player.open(link);
    expect(player.refusal).toBeUndefined();
    return player;
  }

  test.for([
    [memtable, FLUSH],
    [acknowledgedWrites, { do: 'restart', survive: 'nothing' }],
  ] as const)(
    'opens on the shared step, if several have one cursor (%#)',
    async ([scenario, action]) => {
      const player = playerOf(scenario);
      press(player, () => (action === FLUSH ? player.act(action) : cutAndRestart(player, action)));
      const links = new Set<string>();
      const steps = player.stepsOf(player.run.spans.length - 1);
      for (const step of steps) {
        player.showStep(step);
        links.add(player.share('f'));
        expect((await opened(scenario, player.share('f'))).caption).toEqual(step.caption);
      }
      expect(links.size).toBe(steps.length);
      expect(player.share('f').split('.'), 'a link without a need for the hint').toHaveLength(2);
    },
  );

  test.for(['.1.0', '.7.999', '.99999.0', '.0.0'])('ignores the false hint %s', async (hint) => {
    const player = playerOf(memtable);
    press(player, FLUSH);
    expect((await opened(memtable, player.share('f') + hint)).caption).toEqual(player.caption);
  });
});
