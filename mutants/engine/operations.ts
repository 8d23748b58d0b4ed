// Mutants that the operations scenarios must catch (engine/sim/database/operations-scenarios.ts). Each undoes
// one fix. The Bugs page replays the first three (src/chapters/reference/bugs/record-incidents.ts).

import type { Mutant } from './mutant.ts';

export const OPERATIONS_MUTANTS: readonly Mutant[] = [
  {
    name: 'a dead replica pins the tail',
    why: 'the tail is never trimmed, so one failed server eventually stops all writes',
    scenario: 'database-outage',
    edits: [
      {
        file: 'engine/distributed/coordinator/eviction.ts',
        find: 'tail.bytes > tailBytesMax / 2 ? failed : failed.filter(isRetired);',
        replace: 'failed.filter(isRetired);',
      },
    ],
  },
  {
    name: 'a wiped disk is admitted',
    why: 'a coordinator votes without its log, and an acknowledged write can be lost',
    scenario: 'database-bootstrap',
    edits: [
      {
        file: 'engine/distributed/identity/roster.ts',
        find: 'if (subject.node === undefined) return undefined;',
        replace: 'if (subject.disk !== undefined || subject.node === undefined) return undefined;',
      },
      {
        file: 'engine/distributed/identity/gate.ts',
        find: 'const admitted = entry === undefined ? this.#admit(node, waitedMs) : this.#identity;',
        replace: 'const admitted = this.#identity;',
      },
      {
        file: 'engine/distributed/coordinator/request-handler.ts',
        find: 'if (options.detectsLogLoss)',
        replace: 'if (false)',
      },
      {
        file: 'engine/distributed/identity/roster.ts',
        find: 'if (a.clusterId === b.clusterId) return false;',
        replace: 'if (a.clusterId !== undefined) return false;',
      },
    ],
  },
  {
    name: 'reads do not avoid dead replicas',
    why: 'a third of all reads wait for a timeout while one server is down',
    scenario: 'database-outage',
    edits: [
      {
        file: 'engine/distributed/client/replicas.ts',
        find: 'return healthy.length > 0 ? healthy : replicas;',
        replace: 'return replicas;',
      },
    ],
  },
  {
    name: 'a stale disk is admitted',
    why: 'an old copy of a directory votes without the entries that it has acknowledged since',
    scenario: 'database-disks',
    edits: [
      {
        file: 'engine/distributed/identity/roster.ts',
        find: "return isBehind(claimed, recorded) ? 'stale' : undefined;",
        replace: 'return undefined;',
      },
    ],
  },
  {
    name: 'a foreign disk is admitted',
    why: 'a server votes and serves with the data of another cluster',
    scenario: 'database-disks',
    edits: [
      {
        file: 'engine/distributed/identity/roster.ts',
        find: 'if (a.clusterId === b.clusterId) return false;',
        replace: 'if (a.clusterId !== undefined) return false;',
      },
      {
        file: 'engine/distributed/identity/roster.ts',
        find: "return claimed.disk === undefined ? 'stale' : 'foreign';",
        replace: 'return undefined;',
      },
    ],
  },
  {
    name: 'a restart needs no witness',
    why: 'a stale or foreign directory starts before any peer has checked it',
    scenario: 'database-disks',
    edits: [
      {
        file: 'engine/distributed/identity/gate.ts',
        find: 'if (entry !== undefined && witnesses.length < needed) return;',
        replace: '',
      },
    ],
  },
  {
    name: 'cluster time stops while the wall clock is behind',
    why: 'values do not expire after the clock steps back',
    scenario: 'database-clocks',
    edits: [
      {
        file: 'engine/distributed/coordinator/clock.ts',
        find: 'const steadyTicks = Math.max(nowTicks + this.#offsetTicks, logMs * TICKS_PER_MS);',
        replace: 'const steadyTicks = logMs * TICKS_PER_MS;',
      },
    ],
  },
  {
    name: 'the log is bounded only by its entry count',
    why: 'large commits fill the disk of a coordinator',
    scenario: 'database-outage',
    edits: [
      {
        file: 'engine/replication/snapshot-policy.ts',
        find: 'if (logBytesMax === undefined) return false;',
        replace: 'if (logBytesMax !== 0) return false;',
      },
    ],
  },
  {
    name: 'a stopping leader keeps its leadership',
    why: 'writes pause for an election timeout after a graceful stop',
    scenario: 'database-transfers',
    edits: [
      {
        file: 'engine/replication/leadership-transfer.ts',
        find: "raft.step(nowTicks, { type: 'transfer', to });",
        replace: '',
      },
    ],
  },
  {
    name: 'corruption stops the server',
    why: 'one damaged table also takes down the coordinator in the same process',
    scenario: 'database-corruption',
    edits: [
      {
        file: 'engine/distributed/storage/supervisor.ts',
        find: "if (!isFerrisError(error, 'FERRIS_CORRUPTION')) throw error;",
        replace: 'throw error;',
      },
    ],
  },
  {
    name: 'a damaged store is never rebuilt',
    why: 'its ranges have one intact replica less for good',
    scenario: 'database-corruption',
    edits: [
      {
        file: 'engine/distributed/storage/supervisor.ts',
        find: 'countIrreplaceable(status, self) === 0',
        replace: 'countIrreplaceable(status, self) < 0',
      },
    ],
  },
];
