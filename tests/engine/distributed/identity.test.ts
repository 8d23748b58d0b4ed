// The rules of the gate and the roster, with hellos delivered by hand.

import { describe, expect, test } from 'vitest';
import { Random } from '../../../engine/base/random.ts';
import { rosterChange } from '../../../engine/distributed/coordinator/roster-changes.ts';
import { CoordinatorState } from '../../../engine/distributed/coordinator/state.ts';
import { clientGate, emptyIdentity, Gate } from '../../../engine/distributed/identity/gate.ts';
import {
  type Identity,
  isIdentity,
  ownEntry,
} from '../../../engine/distributed/identity/roster.ts';

const FOUNDERS = [1, 2, 3];
const STORAGE = 21;
const random = new Random(1);
let lastIndex = 0;

/** Starts a process on a directory. */
function open(identity: Identity, founders = FOUNDERS): Gate {
  return new Gate({ identity, founders, save: () => true });
}

function fresh(node: number, founders = FOUNDERS): Gate {
  return open(emptyIdentity(node, random), founders);
}

function restart(gate: Gate): Gate {
  return open(gate.identity);
}

/** Runs rounds of hellos among processes that can all reach each other. */
function connect(gates: readonly Gate[], coordinators = FOUNDERS): void {
  for (let round = 0; round < 4; round++) {
    for (const gate of gates)
      for (const peer of gates)
        if (peer !== gate && peer.state !== 'refused') gate.receive(peer.hello, true);
    for (const gate of gates) gate.decide(coordinators, random, 1_000);
  }
}

/** Makes the first gate the leader, which accepts every log and commits the claims that it hears. */
function commit(gates: readonly Gate[], voters = FOUNDERS): void {
  const leader = gates[0]!;
  for (let round = 0; round < 3; round++) {
    for (const gate of gates) gate.confirmLog();
    connect(gates, voters);
    const seen = { nowTicks: 0, sinceTicks: 0, reports: new Map(), state: new CoordinatorState() };
    const record = rosterChange(seen, leader, voters, 1);
    if (record?.type === 'roster') leader.adopt({ ...record.membership, version: ++lastIndex });
    connect(gates, voters);
  }
}

function cluster(): [Gate, Gate, Gate] {
  const gates: [Gate, Gate, Gate] = [fresh(1), fresh(2), fresh(3)];
  connect(gates);
  commit(gates);
  return gates;
}

/** The refusal's kind, or else the state. */
function outcomes(...gates: readonly Gate[]): string[] {
  return gates.map((gate) => gate.refusal?.kind ?? gate.state);
}

describe('founding', () => {
  test('three founders agree on a random cluster ID', () => {
    const gates = cluster();
    expect(outcomes(...gates)).toEqual(['running', 'running', 'running']);
    expect(new Set(gates.map(({ identity }) => identity.clusterId)).size).toBe(1);
    expect(cluster()[0].identity.clusterId).not.toBe(gates[0].identity.clusterId);
  });

  test('a single founder starts and restarts without peers', () => {
    const first = fresh(1, [1]);
    connect([first], [1]);
    const second = open(first.identity, [1]);
    connect([second], [1]);
    expect(outcomes(first, second)).toEqual(['running', 'running']);
  });

  test('a majority bootstraps the cluster, and a minority waits', () => {
    const [a, b] = [fresh(1), fresh(2)];
    connect([a]);
    expect(a.state).toBe('waiting');
    connect([a, b]);
    expect(outcomes(a, b)).toEqual(['running', 'running']);
  });

  test('a late founder needs the promises of both other founders', () => {
    const [a, b, c] = [fresh(1), fresh(2), fresh(3)];
    connect([a, b]);
    connect([a, c]);
    expect(c.state).toBe('waiting');
    connect([b, c]);
    expect(c.state).toBe('running');
    expect(c.identity.clusterId).toBe(a.identity.clusterId);
  });

  test('a founder that has met a peer does not found a cluster without it', () => {
    const [a, b, c] = [fresh(1), fresh(2), fresh(3)];
    connect([a, b]);
    c.receive(a.hello, true);
    const [restarted, wiped] = [restart(c), fresh(2)];
    connect([restarted, wiped]);
    expect(outcomes(restarted, wiped)).toEqual(['waiting', 'waiting']);
  });

  test('a founder vouches only for the first disk of a peer', () => {
    const a = fresh(1);
    expect(a.receive(fresh(2).hello, true)).toBeUndefined();
    expect(restart(a).receive(fresh(2).hello, true)).toBe('wiped');
  });

  test('a server makes no promise and does not start while its identity cannot be saved', () => {
    let hasSpace = false;
    const identity = emptyIdentity(1, random);
    const [a, b] = [new Gate({ identity, founders: FOUNDERS, save: () => hasSpace }), fresh(2)];
    connect([a, b]);
    expect(a.hello.promises).toEqual({});
    expect(outcomes(a, b)).toEqual(['waiting', 'waiting']);
    hasSpace = true;
    connect([a, b]);
    expect(outcomes(a, b)).toEqual(['running', 'running']);
  });
});

describe('restarting', () => {
  test('a coordinator waits for one other coordinator, which may itself be waiting', () => {
    const [a, b] = cluster().map(restart) as [Gate, Gate];
    connect([a]);
    expect(a.state).toBe('waiting');
    connect([a, b]);
    expect(outcomes(a, b)).toEqual(['running', 'running']);
  });

  test('a voter raises its incarnation only after a leader has accepted its log', () => {
    const [a, b, c] = cluster();
    const [copy, current] = [restart(c), restart(c)];
    connect([a, b, copy]);
    expect(ownEntry(copy.identity)?.incarnation).toBe(1);
    connect([a, b, current]);
    commit([a, b, current]);
    expect(outcomes(a, b, current)).toEqual(['running', 'running', 'running']);
    expect(a.identity.roster?.members[3]?.incarnation).toBe(2);
  });

  test('a directory gets at most one incarnation ahead of the roster', () => {
    let [a, , c] = cluster();
    for (let starts = 0; starts < 3; starts++) {
      c = restart(c);
      connect([a, c]);
      c.confirmLog();
    }
    expect(ownEntry(c.identity)?.incarnation).toBe(2);
  });

  test('a hello that the roster has overtaken is not mistaken for an outdated copy', () => {
    const [a, b, c] = cluster();
    const restarted = restart(c);
    connect([a, b, restarted]);
    const { hello } = restarted;
    commit([a, b, restarted]);
    expect(b.receive(hello, false)).toBeUndefined();
    expect(b.receive(c.hello, false)).toBe('stale');
  });

  test('an empty log is refused once the coordinator has had one', () => {
    const gates = [fresh(1), restart(cluster()[0])];
    for (const gate of gates) gate.reportEmptyLog();
    expect(outcomes(...gates)).toEqual(['waiting', 'missing log']);
  });

  test('a stale coordinator and a stale storage server do not vouch for each other', () => {
    const [gates, storage] = [cluster(), fresh(STORAGE)];
    commit([...gates, storage]);
    expect(storage.state).toBe('running');
    const copies = [restart(gates[0]), restart(storage)];
    connect(copies);
    expect(outcomes(...copies)).toEqual(['waiting', 'waiting']);
  });
});

describe('the wrong directory', () => {
  test('a wiped directory is refused by any one member, even a waiting one', () => {
    const [waiting, wiped] = [restart(cluster()[2]), fresh(2)];
    connect([waiting, wiped]);
    expect(outcomes(waiting, wiped)).toEqual(['waiting', 'wiped']);
  });

  test('two wiped directories do not displace the remaining member', () => {
    const gates = [cluster()[0], fresh(2), fresh(3)];
    connect(gates);
    expect(outcomes(...gates)).toEqual(['running', 'wiped', 'wiped']);
  });

  test('a copy is refused once the original has restarted', () => {
    const [a, b, c] = cluster();
    const [original, copy] = [restart(c), restart(c)];
    connect([a, b, original]);
    commit([a, b, original]);
    connect([a, b, copy]);
    expect(outcomes(a, b, original, copy)).toEqual(['running', 'running', 'running', 'stale']);
    expect(outcomes(restart(copy))).toEqual(['stale']);
  });

  test('a copy is refused while it can reach the running original', () => {
    const gates = cluster();
    const copy = restart(gates[2]);
    connect([...gates, copy]);
    expect(outcomes(...gates, copy)).toEqual(['running', 'running', 'running', 'duplicate']);
  });

  test('two copies that reach the same incarnation are told apart', () => {
    const [a, b, c] = cluster();
    const [first, second] = [restart(c), restart(c)];
    connect([a, first]);
    connect([b, second]);
    second.confirmLog();
    commit([a, first]);
    expect(a.receive(second.hello, false)).toBe('stale');
  });

  test('a running server stops when its directory has been admitted elsewhere', () => {
    const [a, b, original] = cluster();
    const copy = restart(original);
    connect([a, b, copy]);
    commit([a, b, copy]);
    connect([a, original]);
    expect(outcomes(original, copy)).toEqual(['stale', 'running']);
  });

  test('a foreign directory is refused by a majority, and changes no roster', () => {
    const [a, b] = cluster();
    const { identity } = a;
    const foreign = restart(cluster()[2]);
    connect([a, foreign]);
    expect(foreign.state).toBe('waiting');
    expect(foreign.isDisputed).toBe(true);
    connect([a, b, foreign]);
    expect(outcomes(a, b, foreign)).toEqual(['running', 'running', 'foreign']);
    expect(a.identity).toBe(identity);
  });

  test('one foreign directory does not keep the members from restarting', () => {
    const [a, b] = cluster();
    const gates = [a, b, cluster()[2]].map(restart);
    connect(gates);
    expect(outcomes(...gates)).toEqual(['running', 'running', 'foreign']);
  });
});

describe('the roster in the log', () => {
  test('a false claim about the leader neither stops it nor spreads', () => {
    const [a, b, c] = cluster();
    const { members } = c.identity;
    const damaged = { ...members, 1: { ...members[1]!, incarnation: 9 } };
    const liar = open({ ...c.identity, members: damaged, roster: undefined });
    const restarted = restart(a);
    connect([a, b, liar]);
    connect([restarted, b, liar]);
    expect(outcomes(a, restarted, b)).toEqual(['running', 'running', 'running']);
    expect(b.identity.members[1]?.incarnation).toBe(1);
  });

  test('a false claim from before the first roster is not committed', () => {
    const [a, b, c] = cluster().map(({ identity }) => ({ ...identity, roster: undefined }));
    const members = { ...a!.members, 3: { disk: 'damaged', incarnation: 9 } };
    const gates = [open({ ...a!, members }), open(b!)];
    connect(gates);
    commit(gates);
    const [late, wiped] = [open(c!), fresh(3)];
    connect([...gates, wiped]);
    connect([...gates, late]);
    expect(outcomes(late, wiped)).toEqual(['running', 'wiped']);
  });

  test('of two servers that join under one node ID, only the one in the log runs', () => {
    const [a, b, c] = cluster();
    const [first, second] = [fresh(24), fresh(24)];
    connect([a, first]);
    connect([b, second]);
    expect(outcomes(first, second)).toEqual(['waiting', 'waiting']);
    commit([a, c, first]);
    commit([b, a]);
    connect([b, second]);
    expect(outcomes(first, second)).toEqual(['running', 'wiped']);
  });

  test('a copy from before the admission does not inherit the place of its original', () => {
    const [gates, joiner] = [cluster(), fresh(STORAGE)];
    const copy = restart(joiner);
    commit([...gates, joiner]);
    connect([...gates, copy]);
    expect(outcomes(joiner, copy)).toEqual(['running', 'stale']);
  });

  describe('a cluster that has grown from one server', () => {
    function grown(): Gate {
      const gates = [1, 24, 25].map((node) => fresh(node, [1]));
      connect(gates, [1]);
      commit(gates, [1]);
      commit(gates, [1, 24, 25]);
      return gates[1]!;
    }

    test('refuses its wiped founder, which listens before it bootstraps', () => {
      const wiped = fresh(1, [1]);
      wiped.decide([1], random, 0);
      expect(wiped.state).toBe('waiting');
      wiped.receive(grown().hello, false);
      expect(outcomes(wiped, open(wiped.identity, [1]))).toEqual(['wiped', 'wiped']);
    });

    test('stops a wiped founder that has founded a second cluster in the meantime', () => {
      const [member, wiped] = [grown(), fresh(1, [1])];
      connect([wiped], [1]);
      commit([wiped], [1]);
      expect(wiped.state).toBe('running');
      connect([member, wiped], [1, 24, 25]);
      expect(outcomes(member, wiped)).toEqual(['running', 'wiped']);
    });
  });
});

describe('clients', () => {
  test('a client rejects servers of another cluster than the first one it met', () => {
    const [client, [a, b]] = [clientGate(), cluster()];
    expect(client.receive(a.hello, true)).toBeUndefined();
    expect(client.receive(cluster()[1].hello, true)).toBe('foreign');
    expect(client.receive(b.hello, true)).toBeUndefined();
    expect(client.state).toBe('running');
  });

  test('a client does not adopt the cluster of a waiting server', () => {
    const client = clientGate();
    client.receive(restart(cluster()[0]).hello, true);
    expect(client.receive(cluster()[1].hello, true)).toBeUndefined();
  });
});

describe('directories without disk IDs', () => {
  /** The start time of each server serves as its incarnation. */
  const STARTED = {
    1: { incarnation: 1_000 },
    2: { incarnation: 2_000 },
    3: { incarnation: 3_000 },
  };

  function upgraded(node: number, members: Identity['members'] = STARTED): Gate {
    return open({ ...emptyIdentity(node, random), members });
  }

  test('all servers can be upgraded at once, and agree on a cluster ID', () => {
    const gates = FOUNDERS.map((node) => upgraded(node));
    connect(gates);
    expect(outcomes(...gates)).toEqual(['running', 'running', 'running']);
    expect(new Set(gates.map(({ identity }) => identity.clusterId)).size).toBe(1);
  });

  test('start times reveal wiped and stale directories', () => {
    const gates = [fresh(1), upgraded(1)];
    const peer = upgraded(2, { ...STARTED, 1: { incarnation: 9_000 } });
    for (const gate of gates) gate.receive(peer.hello, true);
    expect(outcomes(...gates)).toEqual(['wiped', 'stale']);
  });

  test('a copy from before the upgrade is stale', () => {
    const gates = FOUNDERS.map((node) => upgraded(node));
    connect(gates);
    commit(gates);
    expect(gates[0]?.receive(upgraded(2).hello, false)).toBe('stale');
  });
});

test.each([
  null,
  'identity',
  { members: {} },
  { members: null, promises: {} },
  { members: { 1: null }, promises: {} },
  { members: { 1: { incarnation: '1' } }, promises: {} },
  { members: {}, promises: {}, node: 1.5 },
  { members: {}, promises: {}, disk: 7 },
])('%j is not an identity', (value) => {
  expect(isIdentity(value)).toBe(false);
});

test('an identity survives a round trip through JSON', () => {
  expect(isIdentity(JSON.parse(JSON.stringify(cluster()[0].identity)))).toBe(true);
});
