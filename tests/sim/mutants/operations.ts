// Mutants that the operations scenarios must catch (engine/sim/operations-scenarios.ts). Each undoes
// one fix. The Bugs page replays the first three (src/widgets/found/record-incidents.ts).

import type { Mutant } from './mutants.ts';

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
    scenario: 'database-disks',
    edits: [
      {
        file: 'engine/distributed/identity/roster.ts',
        find: 'if (subject.node === undefined) return undefined;',
        replace: 'if (subject.disk !== undefined || subject.node === undefined) return undefined;',
      },
      {
        file: 'engine/distributed/identity/gate.ts',
        find: 'const admitted = entry === undefined ? this.#admit(node) : this.#identity;',
        replace: 'const admitted = this.#identity;',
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
];
