// Mutants that the scenarios of engine/sim/database/membership-scenarios.ts must catch.

import type { Mutant } from './mutant.ts';

export const MEMBERSHIP_MUTANTS: readonly Mutant[] = [
  {
    name: 'a sole founder does not listen',
    why: 'a wiped founder starts a second database',
    scenario: 'database-growth',
    edits: [
      {
        file: 'engine/distributed/identity/gate.ts',
        find: 'founders.length === 1 && waitedMs < SOLE_FOUNDER_WAIT_MS',
        replace: 'false',
      },
    ],
  },
  {
    name: 'a sole founder never yields',
    why: 'a second database keeps running beside the real one',
    scenario: 'database-growth',
    edits: [
      {
        file: 'engine/distributed/identity/gate.ts',
        find: 'if (isWipedSoleFounder(own, peer))',
        replace: 'if (false)',
      },
    ],
  },
  {
    name: 'a refusal is not persisted',
    why: 'a wiped founder that restarts while its peers are down bootstraps a cluster',
    scenario: 'database-growth',
    edits: [
      {
        file: 'engine/distributed/identity/gate.ts',
        find: 'if (this.#refusal === undefined) this.#update({ ...this.#identity, refused: kind });',
        replace: '',
      },
    ],
  },
  {
    name: 'an identity has no checksum',
    why: 'one flipped bit in a cached roster ejects a healthy server',
    scenario: 'database-roster',
    edits: [
      {
        file: 'engine/distributed/identity/identity-files.ts',
        find: ' && u32At(bytes, 0) === checksum(bytes, version)',
        replace: '',
      },
    ],
  },
  {
    name: 'one claim refuses a listed server',
    why: 'a server that is wrong about a peer ejects it',
    scenario: 'database-roster',
    edits: [
      {
        file: 'engine/distributed/identity/gate.ts',
        find: 'else if (own.roster?.members[own.node as NodeId] === undefined) this.#refuse',
        replace: 'else if (own.node !== undefined) this.#refuse',
      },
    ],
  },
  {
    name: 'the incarnation rises before the log is checked',
    why: 'an old copy that the leader rejects locks out the current directory',
    scenario: 'database-roster',
    edits: [
      {
        file: 'engine/distributed/identity/gate.ts',
        find: "if (!coordinators.includes(node)) this.#raise = 'due';",
        replace: "this.#raise = 'due';",
      },
    ],
  },
  {
    name: 'a server joins without the log',
    why: 'two servers can run under one node ID',
    scenario: 'database-roster',
    edits: [
      {
        file: 'engine/distributed/identity/gate.ts',
        find: 'if (!this.#isFounder(node)) return undefined;',
        replace:
          'if (!this.#isFounder(node)) return this.#accepted.size === 0 ? undefined : [...this.#accepted.values()].reduce(learnFrom, own);',
      },
    ],
  },
  {
    name: 'a removed server stays in the roster',
    why: 'the handshake grows until no client can connect',
    scenario: 'database-roster',
    edits: [
      {
        file: 'engine/distributed/coordinator/roster-changes.ts',
        find: 'else delete members[node];',
        replace: '',
      },
    ],
  },
  {
    name: 'a drain belongs to a store',
    why: 'a drained server that restarts with an empty store accepts replicas',
    scenario: 'database-roster',
    edits: [
      {
        file: 'engine/distributed/coordinator/state.ts',
        find: 'isDraining = server.isDraining;',
        replace: '',
      },
    ],
  },
];
