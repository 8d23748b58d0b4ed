// Tests the clock of the election figure, by playing it frame by frame.

import { describe, expect, test } from 'vitest';
import { ElectionPlayer } from '../../../../src/chapters/distribution/election/player.svelte.ts';
import { CRASH, ELECT, election } from '../../../../src/chapters/distribution/election/scenario.ts';
import { buttonsOf, serverButtons } from '../../../../src/chapters/distribution/election/story.ts';
import { Random } from '../../../../src/kit/engine.ts';
import { scriptOf } from '../../../../src/kit/play/history.ts';
import { Story } from '../../../../src/kit/play/story.svelte.ts';
import { captionText } from '../../../../src/kit/text/caption.ts';
import { ms } from '../../../../src/kit/text/time.ts';
import { leadersOf } from '../../../../src/systems/raft/projection/state.ts';
import { reachOf } from '../../../../src/systems/raft/situation.ts';
import { settle, useFrames, watch } from '../../kit/play/played.ts';

useFrames();

const FRAME_MS = 100;
const captionOf = (player: ElectionPlayer) => captionText(player.caption);
const crashLeader = (player: ElectionPlayer) => player.act(buttonsOf(player.state)[0]!.action);
const newestTerm = ({ state }: ElectionPlayer) => state.terms.at(-1)!.term;
const inFlight = ({ state }: ElectionPlayer, name: string) =>
  state.network.messages.filter((one) => one.fate === 'flying' && one.name === name);

/** Plays until the narration ends, and returns its captions and its duration. */
function narration(player: ElectionPlayer) {
  const captions = new Set<string>();
  let totalMs = 0;
  for (; player.isPlayingPress; totalMs += FRAME_MS)
    captions.add(watch(player, FRAME_MS).captions[0]!);
  return { captions: [...captions], totalMs };
}

/** Returns a figure whose clock has run for a while after the first press. */
function running(forMs = 20_000): ElectionPlayer {
  const player = new ElectionPlayer(election);
  crashLeader(player);
  narration(player);
  watch(player, forMs);
  return player;
}

function withTwoSurvivors(): ElectionPlayer {
  const player = running(0);
  for (const node of [2, 1]) player.act({ do: 'crash', node, forTicks: ms(600) });
  narration(player);
  return player;
}

function storyOf(player: ElectionPlayer): Story {
  return new Story(player, 3, () => ({ click: () => crashLeader(player) }));
}

describe('the first press', () => {
  test('is narrated in phrases, and ends on a sentence within 12 seconds', () => {
    const player = new ElectionPlayer(election);
    expect(player.isMoving).toBe(false);
    crashLeader(player);
    const { captions, totalMs } = narration(player);
    expect(totalMs).toBeGreaterThan(10_000);
    expect(totalMs).toBeLessThanOrEqual(12_000);
    expect(captions).toMatchInlineSnapshot(`
      [
        "D crashes, and the timers run down",
        "A times out first, and requests votes",
        "Each server votes once per term",
        "Three of five votes elect a leader",
        "A leads, and reaches 4 of the 5 servers, a majority. Its heartbeats keep resetting its followers’ timers, so they start no election.",
      ]
    `);
  });

  test('leaves the clock running under that sentence, from the moment of the election', () => {
    const player = running(0);
    expect(player.nowTicks).toBe(player.state.terms[1]?.leaderFromTicks);
    const { length } = player;
    expect(watch(player, 30_000).captions).toEqual([captionOf(player)]);
    expect(player.playing).toBe(true);
    expect(player.entries.slice(length).some(({ event }) => event.type === 'raft.timer')).toBe(
      true,
    );
    expect(newestTerm(player)).toBe(2);
  });
});

describe('the clock', () => {
  test('lets two survivors fail term after term, until a third server restarts', () => {
    const player = withTwoSurvivors();
    expect(watch(player, 30_000).captions).toMatchInlineSnapshot(`
      [
        "No candidate can reach more than 2 of the 5 servers, but a leader needs 3 votes. Each new term fails until a majority is up and connected.",
      ]
    `);
    expect(newestTerm(player)).toBeGreaterThan(6);
    player.act(buttonsOf(player.state)[1]!.action);
    expect(watch(player, 20_000).captions).toMatchInlineSnapshot(`
      [
        "Server A restarts and recovers from its disk.",
        "There is no leader. A server that times out starts a new term, and needs 3 of the 5 votes to win.",
        "E leads, and reaches 3 of the 5 servers, a majority. Its heartbeats keep resetting its followers’ timers, so they start no election.",
      ]
    `);
  });

  test('applies a press at the time on display, on the same branch', () => {
    const player = withTwoSurvivors();
    while (player.nowTicks < player.entry!.timeTicks + ms(50)) watch(player, FRAME_MS);
    const { nowTicks, cursor, branches } = player;
    player.act({ do: 'crash', node: 3 });
    expect(player.entries[cursor]?.timeTicks).toBe(Math.floor(nowTicks));
    expect(player.branches.list).toHaveLength(branches.list.length);
  });

  test('continues from where it was paused', () => {
    const player = running();
    const shown = [player.nowTicks, captionOf(player)];
    player.toggle();
    expect([player.isMoving, player.isEndless]).toEqual([false, true]);
    player.toggle();
    expect([player.nowTicks, captionOf(player)]).toEqual(shown);
    expect(watch(player, 5000).ms).toBe(5000);
  });

  test('keeps the time that it has played as a branch, if the reader rewinds and acts', () => {
    const player = running();
    const { hash, branches } = player;
    player.isScrubbing = true;
    player.seek(player.cursor - 31);
    expect(captionOf(player)).toContain('heartbeats keep resetting');
    player.isScrubbing = false;
    crashLeader(player);
    player.switchTo(branches.currentId);
    expect(player.hash).toBe(hash);
  });

  test('stops at the limit on events, and says so', { tags: 'extended' }, () => {
    const player = running(0);
    const caption = settle(player);
    expect(caption).toMatchInlineSnapshot(
      `"This figure has room for only 20,000 events. Start over, or continue in the Raft lab."`,
    );
    const { length } = player;
    player.forward();
    crashLeader(player);
    expect([player.length, captionOf(player), player.ended]).toEqual([length, caption, undefined]);
    player.play();
    expect(settle(player)).toBe(caption);
  });

  test('has a true caption in every frame, whatever the reader does', { tags: 'extended' }, () => {
    for (let seed = 1; seed <= 8; seed++) {
      const random = new Random(seed);
      const player = running(0);
      for (let press = 0; press < 12; press++) {
        player.act(random.pick(serverButtons(player.state, random.between(1, 5))).action);
        for (let frames = random.between(1, 120); frames > 0; frames--) {
          watch(player, FRAME_MS);
          const { state } = player;
          const [leader] = leadersOf(state);
          const caption = captionOf(player);
          const canElect = state.nodes.some(
            (node) => node.machine === 'up' && reachOf(state, node).hasQuorum,
          );
          if (/heartbeats keep|leads, because/.test(caption))
            expect(leader && reachOf(state, leader).hasQuorum, caption).toBe(true);
          if (/no leader|No candidate/.test(caption)) expect(leader, caption).toBeUndefined();
          if (/split/.test(caption) && !/network/.test(caption))
            expect(canElect, caption).toBe(true);
          if (/term fails/.test(caption)) expect(canElect, caption).toBe(false);
        }
      }
    }
  });
});

describe('the clock stays paused', () => {
  test('while Step makes its three presses', () => {
    const player = new ElectionPlayer(election);
    const story = storyOf(player);
    while (story.awaitsPress || story.canGoForward) {
      story.forward();
      expect(watch(player, 5000).ms).toBeLessThan(1000);
    }
    expect(player.run.history.actions.map((action) => action.do).join()).toBe(
      'run,crash,crash,crash',
    );
  });

  test('after a cue', () => {
    const player = new ElectionPlayer(election);
    const history = { ...scriptOf(election), actions: [ELECT, CRASH] };
    const steps = player.stepsOf(1);
    player.showCue({ history, cursor: steps.at(-1)!.end, steps }, true);
    expect(watch(player, 30_000).ms).toBeLessThan(30_000);
    expect(player.isCued).toBe(true);
  });

  test('with reduced motion', () => {
    const player = new ElectionPlayer(election);
    player.setReducedMotion(true);
    crashLeader(player);
    expect(watch(player, 30_000).ms).toBeLessThan(15_000);
    expect(player.run.history.actions).toHaveLength(2);
  });

  test.each([
    ['just after the election', () => running(700)],
    ['among later heartbeats', () => running()],
    ['between two failed terms', withTwoSurvivors],
  ])('after a link, which restores the state, the time and the caption %s', async (_, start) => {
    const player = start();
    player.pause();
    const opened = new ElectionPlayer(election);
    await opened.open(player.share(election.id));
    expect(opened.isMoving).toBe(false);
    expect([opened.stateHash(), opened.nowTicks, captionOf(opened)]).toEqual([
      player.stateHash(),
      Math.floor(player.nowTicks),
      captionOf(player),
    ]);
    opened.play();
    expect(watch(opened, 30_000).ms).toBe(30_000);
  });
});

describe('Step, after the clock has run', () => {
  test('makes the next press of the story', () => {
    const player = new ElectionPlayer(election);
    const story = storyOf(player);
    story.notePress(true);
    crashLeader(player);
    story.noteRun();
    watch(player, 40_000);
    story.forward();
    expect(settle(player)).toMatch(/^A crashes/);
  });

  test('shows one failed term at a time', () => {
    const player = withTwoSurvivors();
    watch(player, 30_000);
    for (let count = 0; count < 4; count++) {
      const before = player.state.nodes.map(({ term }) => term);
      player.forward();
      expect(settle(player)).toMatch(/timer has expired|timed out/);
      expect(player.state.nodes.map(({ term }) => term)).not.toEqual(before);
    }
  });
});

describe.each([1, 2])('after %i leader crashes', (count) => {
  test('the requests and the votes are in flight under their phrases', () => {
    const player = new ElectionPlayer(election);
    for (let crashes = 0; crashes < count; crashes++) {
      if (crashes > 0) player.seek(player.length);
      crashLeader(player);
    }
    const flightMs = new Map<number, number>();
    const seen = new Set<string>();
    while (player.isPlayingPress) {
      watch(player, FRAME_MS);
      const name = player.currentStep?.name;
      if (name === 'Timeout') expect(leadersOf(player.state)).toEqual([]);
      if (!seen.has(name!) && name === 'Request') expect(inFlight(player, 'vote')).not.toEqual([]);
      if (!seen.has(name!) && name === 'Vote')
        expect(inFlight(player, 'vote-reply')).not.toEqual([]);
      seen.add(name!);
      for (const { id } of inFlight(player, 'vote'))
        flightMs.set(id, (flightMs.get(id) ?? 0) + FRAME_MS);
    }
    expect([...seen]).toEqual(['Timeout', 'Request', 'Vote', 'Count']);
    expect(Math.min(...flightMs.values())).toBeGreaterThan(500);
  });
});
