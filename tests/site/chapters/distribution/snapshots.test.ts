import { describe, expect, test } from 'vitest';
import type { EngineEvent } from '../../../../engine/trace/events.ts';
import { isCaughtUp } from '../../../../src/chapters/distribution/snapshots/check.ts';
import {
  C,
  CHUNK_BYTES,
  heal,
  LOSE_A_CHUNK,
  snapshots,
} from '../../../../src/chapters/distribution/snapshots/scenario.ts';
import type { Recorded } from '../../../../src/kit/engine.ts';
import { resultOfRun } from '../../../../src/kit/exercise/history.ts';
import { run, scriptOf } from '../../../../src/kit/play/history.ts';
import { NO_FILES, projectFiles } from '../../../../src/systems/disk/projection.ts';
import type { RaftResult } from '../../../../src/systems/raft/scenario.ts';
import { sentencesOf } from './cluster-sentences.ts';

/** Returns the offset of each snapshot chunk that the run sends. */
const offsetsIn = (entries: RaftResult['entries']) =>
  entries.flatMap(({ event }) => (event.type === 'raft.snapshot.send' ? [event.offsetBytes] : []));

describe('the figures of the page on snapshots', () => {
  test('the poster precedes the heal, with the entries that C needs already discarded', () => {
    const { entries } = run(snapshots, scriptOf(snapshots));
    const cursor = snapshots.poster?.(entries) ?? 0;
    const healing = snapshots.script.slice(0, -1);
    const { state } = resultOfRun(snapshots, [...healing, { do: 'heal' }]);
    expect(entries[cursor]?.event).toEqual({ type: 'net.links', severed: [] });
    const [a, b, c] = state.nodes;
    const lastOfC = c?.log.entries.at(-1)?.index ?? 0;
    expect([lastOfC, a?.log.base, a?.log.entries.at(-1)?.index]).toEqual([1, 6, 9]);
    expect(b?.log.base).toBeGreaterThan(lastOfC);
    expect(c?.log.base).toBe(0);
  });

  test('C catches up in several chunks and then receives entries', () => {
    const { state, entries } = resultOfRun(snapshots, snapshots.script);
    expect(isCaughtUp(state)).toBe(true);
    expect(state.violation).toBeUndefined();
    expect(offsetsIn(entries)).toEqual([0, CHUNK_BYTES, 2 * CHUNK_BYTES]);
    expect(state.nodes[C - 1]?.log.entries.map(({ index }) => index)).toEqual([7, 8, 9]);
    const installs = entries.filter(({ event }) => event.type === 'raft.snapshot.install');
    expect(installs.map(({ node }) => node)).toEqual([C]);
    const own = entries.filter(({ node }) => node === C) as Recorded<EngineEvent>[];
    const { files } = own.reduce(projectFiles, NO_FILES);
    expect(files.map(({ name }) => name.slice(-4))).toContain('.snp');
  });

  test('the transfer resumes from a lost chunk', () => {
    const { state, entries } = resultOfRun(snapshots, LOSE_A_CHUNK);
    expect(offsetsIn(entries)).toEqual([0, CHUNK_BYTES, CHUNK_BYTES, 2 * CHUNK_BYTES]);
    expect(isCaughtUp(state)).toBe(true);
  });
});

describe('the narration', () => {
  test('of the suggested press follows the snapshot to C', () => {
    expect(sentencesOf(snapshots, heal)).toMatchInlineSnapshot(`
      [
        "C needs entry 2 next, but A’s log now starts after entry 6.",
        "A sends its 136-byte snapshot instead, in 3 chunks.",
        "C installs the complete snapshot, which replaces entries 1 to 6.",
        "The later entries are still in A’s log, so they need no snapshot.",
        "C is up to date. Its snapshot takes the place of entries 1 to 6, so only the later entries have to come from A’s log.",
      ]
    `);
  });
});
