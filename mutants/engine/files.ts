// Mutants that the scenarios of engine/sim/database/file-scenarios.ts must catch.

import type { Mutant } from './mutant.ts';

const scenario = 'database-files';
const WATERMARK = 'engine/replication/log-watermark.ts';
const LOG_CHECK = 'if (isBefore(recovered, position)) throw';

export const FILE_MUTANTS: readonly Mutant[] = [
  {
    name: 'a missing log counts as a new one',
    why: 'the coordinator votes from term 0, and an acknowledged write can be lost',
    scenario,
    edits: [
      {
        file: WATERMARK,
        find: LOG_CHECK,
        replace: 'if (recovered.log > 0 && isBefore(recovered, position)) throw',
      },
      {
        file: 'engine/distributed/identity/gate.ts',
        find: "if (this.#identity.hasLog) this.#refuse('missing log', undefined);",
        replace: '',
      },
    ],
  },
  {
    name: 'a shortened log is accepted',
    why: 'the coordinator votes without entries that it has acknowledged',
    scenario,
    edits: [
      { file: WATERMARK, find: LOG_CHECK, replace: 'if (recovered.log < position.log) throw' },
    ],
  },
  {
    name: 'the watermark is raised before the log is durable',
    why: 'a power failure then looks like a truncated log, and an intact server refuses to start',
    scenario,
    edits: [
      {
        file: 'engine/replication/raft-storage.ts',
        find: 'this.watermark?.raise(this.#end);',
        replace: 'this.watermark?.raise(this.#requests.at(-1) ?? this.#end);',
      },
    ],
  },
  {
    name: 'a detected log loss is forgotten',
    why: 'after a change of leader, the outdated copy votes as a healthy member',
    scenario,
    edits: [
      { file: WATERMARK, find: 'createMarker(this.#files, VERDICT_FILE, reason);', replace: '' },
    ],
  },
  {
    name: 'a store that is ahead of the log follows it',
    why: 'its replica silently differs from the others at the same version',
    scenario,
    edits: [
      {
        file: 'engine/distributed/coordinator/divergence-check.ts',
        find: 'if (after <= this.#inherited) this.#verified.add(server);',
        replace: 'this.#verified.add(server);',
      },
    ],
  },
  {
    name: 'a detected divergence is forgotten',
    why: 'after a restart and a change of leader, the store follows another history',
    scenario,
    edits: [
      {
        file: 'engine/distributed/storage/supervisor.ts',
        find: 'if (error instanceof DivergenceError) markDiverged(this.#environment.files);',
        replace: '',
      },
    ],
  },
];
