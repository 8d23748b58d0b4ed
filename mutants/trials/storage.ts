// Harmful and harmless edits of the editable functions in the storage chapters.
// Each chapter's trial must report the harmful edits, and only those.

import { trial as acknowledgedWrites } from '../../src/chapters/durability/acknowledged-writes/trial.ts';
import { trial as logBytes } from '../../src/chapters/durability/log-bytes/trial.ts';
import { trial as compaction } from '../../src/chapters/tree/compaction/trial.ts';
import { trial as readPath } from '../../src/chapters/tree/read-path/trial.ts';
import type { AnyTrial } from '../../src/kit/play/trial.ts';

export type Substitution = readonly [find: string | RegExp, replace: string];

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

export const STORAGE_TRIALS: Record<string, Case> = {
  'tree/compaction': {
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
  'tree/read-path': {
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
  'durability/log-bytes': {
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
  'durability/acknowledged-writes': {
    trial: acknowledgedWrites,
    experiments: [/acknowledges order 1 as durable.* Order 1 was acknowledged.* is gone/],
    harmful: {
      'full never syncs': [FULL_SYNC, '', /waits forever/],
      'normal never syncs': ["sync === 'normal'", 'false', /must sync every 512 bytes.* gone/],
      'a failed sync is ignored': [FULL_SYNC, `try { ${FULL_SYNC} } catch {}`, /waits forever/],
      'only full writes are logged': [
        'appendAll(timed ?? payloads,',
        'appendAll(mayBuffer ? [] : payloads,',
        /not on disk yet.* fails with FERRIS_CORRUPTION/,
      ],
    },
    harmless: [
      ["sync !== 'full'", 'false'],
      [FULL_SYNC, "this.sync(); if (sync !== 'none') this.sync();"],
    ],
  },
};
