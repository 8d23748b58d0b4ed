// The trials of the storage chapters, on edited engines: each experiment, other harmful edits, and a
// correct rewrite.

import { describe, expect, test } from 'vitest';
import { trial as acknowledgedWrites } from '../../../src/chapters/durability/acknowledged-writes/trial.ts';
import { trial as logBytes } from '../../../src/chapters/durability/log-bytes/trial.ts';
import { trial as compaction } from '../../../src/chapters/tree/compaction/trial.ts';
import { trial as readPath } from '../../../src/chapters/tree/read-path/trial.ts';
import { findingsOf } from '../../../src/kit/code/panel/edited-narration.ts';
import type { Editable, Verdict } from '../../../src/kit/code/protocol.ts';
import type { AnyTrial } from '../../../src/kit/code/trial.ts';
import { scriptOf } from '../../../src/kit/play/history.ts';
import { openEngine } from '../../support/code-engine.ts';

type Substitution = readonly [find: string | RegExp, replace: string];

interface Case {
  readonly trial: AnyTrial;
  /** The story of each experiment's failure. */
  readonly experiments: readonly RegExp[];
  readonly harmful: Record<string, readonly [...Substitution, story: RegExp]>;
  /** These are applied together, because a search that finds nothing uses all of its time. */
  readonly harmless: readonly Substitution[];
}

const FROZEN = 'if (this.frozen !== undefined && visitor.visit(this.frozen)) return;';
const MEMTABLE = 'if (visitor.visit(this.memtable)) return;';
const FULL_SYNC = "if (sync === 'full') this.sync();";

const CASES: Record<string, Case> = {
  compaction: {
    trial: compaction,
    experiments: [
      /compaction drops the tombstone of fig.* older value (\d+)\..* deleted fig.* returns \1/,
      /keeps the older value (\d+) for the snapshot.* deleted fig.* returns \1/,
    ],
    harmful: {
      'no tombstone is kept': ['if (isNeeded)', 'if (false)', /flush drops the tombstone of fig/],
      'both reasons are required': ['||= this.#rules', '&&= this.#rules', /deleted key is back/],
      'a tombstone becomes a put': ['KIND_DELETE', 'KIND_PUT', /returns an empty value/],
      'a tombstone loses its sequence number': ['{ sequence,', '{ sequence: 1,', /a read now/],
    },
    harmless: [
      ['this.#keptCount > 0', 'false'],
      ['if (isNeeded)', 'if (isNeeded || sequence % 2 === 0)'],
    ],
  },
  'read-path': {
    trial: readPath,
    experiments: [
      /order 060 from level 2, although level 0.* “boiled crab 60”.* “smoked crab 60”/,
      /order 032 from level 2, although the frozen memtable.* “salted crab 32”/,
    ],
    harmful: {
      'the frozen memtable is first': [MEMTABLE, FROZEN + MEMTABLE, /from the frozen memtable/],
      'the last level is skipped': ['of this.#sorted', 'of this.#sorted.slice(0, -1)', /nothing/],
      'the search never stops': ['visitor)) return;', 'visitor)) continue;', /boiled crab 60/],
    },
    harmless: [
      [FROZEN, ''],
      [
        MEMTABLE,
        'if ([this.memtable, this.frozen].some((run) => run && visitor.visit(run))) return;',
      ],
    ],
  },
  'log-bytes': {
    trial: logBytes,
    experiments: [
      /Record 5 no longer matches its checksum.* serves ray = 43, but the client wrote 42/,
      /damage in record \d for the end of the log.* lost \d acknowledged writes/,
    ],
    harmful: {
      'the comparison is inverted': ['computed !== stored', 'computed === stored', /intact/],
      'one bit is compared': ['computed !== stored', '(computed ^ stored) & 1', /replays it/],
      'a bad frame ends the log': [/bad\(offset, 'header checksum'.*/, 'undefined;', /has lost/],
      'the last record is rejected': ['end > limit', 'end >= limit', /has lost 1 /],
    },
    harmless: [
      ['computed !== stored', '(stored ^ computed) !== 0'],
      ["'payload cut short', end", "'payload checksum', end"],
      ["'payload checksum', end);\n    return", "'payload checksum', offset + 1);\n    return"],
    ],
  },
  'acknowledged-writes': {
    trial: acknowledgedWrites,
    experiments: [/acknowledges order 1 as durable.* Order 1 was acknowledged.* is gone/],
    harmful: {
      'full never syncs': [FULL_SYNC, '', /waits forever/],
      'normal never syncs': ["sync === 'normal'", 'false', /must sync every 512 bytes.* gone/],
      'a failed sync is ignored': [FULL_SYNC, `try { ${FULL_SYNC} } catch {}`, /waits forever/],
      'only full writes are logged': [
        'appendAll(timed ?? payloads,',
        'appendAll(mayBuffer ? [] : payloads,',
        /./,
      ],
    },
    harmless: [
      ["sync !== 'full'", 'false'],
      [FULL_SYNC, "this.sync(); if (sync !== 'none') this.sync();"],
    ],
  },
};

async function editableOf({ scenario }: AnyTrial): Promise<Editable> {
  const engine = await openEngine(scenario.id);
  engine.close();
  return engine.editable as Editable;
}

async function verdictOn({ scenario }: AnyTrial, text: string): Promise<Verdict> {
  const engine = await openEngine(scenario.id, text);
  try {
    return await engine.search(scriptOf(scenario), () => {});
  } finally {
    engine.close();
  }
}

function substitute(text: string, [find, replace]: Substitution): string {
  expect(text).toMatch(find);
  return text.replace(find, replace);
}

function expectHarm(verdict: Verdict, story: RegExp): void {
  if (verdict.kind !== 'failure') expect.fail(JSON.stringify(verdict));
  const { broken, harm } = verdict.failure;
  const sentences = findingsOf(verdict.failure).map(({ sentence }) => sentence);
  expect(sentences.join(' ')).toMatch(story);
  expect(harm?.cursor).toBeGreaterThanOrEqual(broken.cursor);
  for (const sentence of sentences) expect(sentence.length, sentence).toBeLessThanOrEqual(140);
}

describe.for(Object.entries(CASES))('%s', { timeout: 120_000 }, ([, { trial, ...edits }]) => {
  test('each experiment shows its harm within three runs', async () => {
    const { experiments } = await editableOf(trial);
    expect(experiments).toHaveLength(edits.experiments.length);
    for (const [index, { text }] of experiments.entries()) {
      const verdict = await verdictOn(trial, text);
      expectHarm(verdict, edits.experiments[index] as RegExp);
      expect(verdict.runs).toBeLessThanOrEqual(3);
    }
  });

  test.for(Object.entries(edits.harmful))('caught: %s', async ([, [find, replace, story]]) => {
    const { text } = await editableOf(trial);
    expectHarm(await verdictOn(trial, substitute(text, [find, replace])), story);
  });

  test('a correct rewrite raises no alarm', async () => {
    const { text } = await editableOf(trial);
    const verdict = await verdictOn(trial, edits.harmless.reduce(substitute, text));
    expect(verdict.kind === 'failure' ? verdict.failure : verdict).toMatchObject({
      kind: 'nothing found',
    });
    expect(verdict).not.toMatchObject({ calls: 0 });
  });
});
