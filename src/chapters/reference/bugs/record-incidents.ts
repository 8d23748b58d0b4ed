// The incidents of the Bugs page, which are recorded when the site is built. In each broken engine,
// one mutant of mutants/engine/operations.ts undoes the fix.

import { Deployment as WithoutEviction } from 'virtual:database-without/a-dead-replica-pins-the-tail';
import { Deployment as WithoutIdentity } from 'virtual:database-without/a-wiped-disk-is-admitted';
import { Deployment as WithoutAvoidance } from 'virtual:database-without/reads-do-not-avoid-dead-replicas';
import { type Deployment, text } from '../../../kit/engine.ts';
import { letterOf } from '../../../kit/text/nodes.ts';
import {
  A,
  B,
  C,
  record,
  type Script,
  SERVERS,
  type ServerObservation,
  type Step,
} from './incident-recorder.ts';
import type { Incident, RequestFrame } from './incident-scenario.ts';

const KIB = 1_024;
const SETTLE_MS = 1_000;
/** Longer than the three seconds after which the leader considers a storage server failed. */
const OUTAGE_MS = 4_000;

export const TAIL_KIB = 64;
const BATCH_KIB = 24;
const VALUE_KIB = 2;

export const READS = 20;
/** A batch of reads is acceptable if it waits for at most two timeouts. */
const ACCEPTABLE_MS = 700;
const FULL_BAR_MS = 2_500;

/** The workload appends a transaction ID to each value that it writes. */
const STORED_VALUE = /(old|new)(?= #)/;

/** An operator's action, followed by enough time for an election. */
function operate(act: (cluster: Deployment) => void, settleMs = SETTLE_MS): Step['run'] {
  return (cluster) => {
    act(cluster);
    cluster.wait(settleMs);
    return undefined;
  };
}

function setUp(caption: string, value: string): Step {
  const run = operate((cluster) => cluster.request({ run: 'put', key: 'k', value }));
  return { action: 'Start', caption, run };
}

/** Names the servers that are down, so that the list of requests is readable without a replay. */
function labelRequest(cluster: Deployment, name: string): string {
  const down = SERVERS.filter((server) => cluster.admission(server) === 'down');
  return down.length === 0 ? name : `${name}, ${down.map(letterOf).join(' and ')} down`;
}

/** Writes each value to `k` in its own transaction, and stops at the first failure. */
function write(name: string, values: readonly string[]): Step['run'] {
  return (cluster) => {
    const request = labelRequest(cluster, name);
    const commit = (value: string) => cluster.request({ run: 'put', key: 'k', value }).isCommitted;
    const isCommitted = values.every(commit);
    cluster.wait(SETTLE_MS);
    return isCommitted
      ? { request, result: 'committed', verdict: 'correct' }
      : { request, result: 'failed', verdict: 'wrong' };
  };
}

function writeBatch(caption: string): Step {
  const values = new Array(BATCH_KIB / VALUE_KIB).fill('x'.repeat(VALUE_KIB * KIB));
  const run = write(`write ${BATCH_KIB} KiB`, values);
  return { action: `Write ${BATCH_KIB} KiB`, caption, run };
}

function readRepeatedly(cluster: Deployment) {
  const results = Array.from({ length: READS }, () => cluster.request({ run: 'get', key: 'k' }));
  if (results.some(({ isCommitted }) => !isCommitted)) throw new Error('a repeated read failed');
  return results;
}

function readOnce(cluster: Deployment): RequestFrame {
  const request = labelRequest(cluster, 'get k');
  const { isCommitted, value } = cluster.request({ run: 'get', key: 'k' });
  if (!isCommitted) return { request, result: 'unavailable', verdict: 'unavailable' };
  return { request, result: `“${value}”`, verdict: value === 'new' ? 'correct' : 'wrong' };
}

/** Reads repeatedly, because the replicas may disagree. */
function countStaleReads(cluster: Deployment): RequestFrame {
  const request = `get k, ${READS} times`;
  const stale = readRepeatedly(cluster).filter(({ value }) => value === 'old').length;
  return stale === 0
    ? { request, result: 'always “new”', verdict: 'correct' }
    : { request, result: `“old” ${stale} times`, verdict: 'wrong' };
}

function timedReads(caption: string): Step {
  const run = (cluster: Deployment): RequestFrame => {
    const totalMs = readRepeatedly(cluster).reduce((sum, { latencyMs }) => sum + latencyMs, 0);
    return {
      request: labelRequest(cluster, `${READS} reads`),
      result: `${Math.round(totalMs).toLocaleString('en')} ms`,
      verdict: totalMs < ACCEPTABLE_MS ? 'correct' : 'wrong',
      bar: totalMs / FULL_BAR_MS,
    };
  };
  return { action: `Read k ${READS} times`, caption, run };
}

/** The last value of `k` in the server's Raft log. */
function loggedValue({ cluster, server }: ServerObservation): string | undefined {
  const log = cluster.coordinator(server)?.raft?.status().log;
  if (log === undefined) return hasValueOnDisk(cluster, server) ? undefined : 'empty';
  for (let index = log.lastIndex; index > log.startIndex; index--) {
    const entry = log.entryAt(index);
    const value = entry && text(entry.data).match(STORED_VALUE)?.[0];
    if (value) return `k = ${value}`;
  }
  return 'empty';
}

function hasValueOnDisk(cluster: Deployment, server: number): boolean {
  const { disk } = cluster.world.node(server);
  return disk.namesNow.some((name) => STORED_VALUE.test(text(disk.bytesOf(name))));
}

function appliedVersion({ cluster, server }: ServerObservation): string | undefined {
  const storage = cluster.storage(server);
  return storage && `version ${storage.applied}`;
}

function readsReceived({ reads }: ServerObservation): string {
  return reads === 1 ? '1 read' : `${reads} reads`;
}

const WIPED_COORDINATOR: Script = {
  id: 'wiped-coordinator',
  broken: WithoutIdentity,
  label: loggedValue,
  steps: [
    setUp('All three servers have k = old in their logs.', 'old'),
    {
      action: 'Stop C',
      caption: 'Server C stops. A and B are still a majority.',
      run: operate((cluster) => cluster.kill(C)),
    },
    {
      action: 'Write k = new',
      caption: 'The client writes k = new, which reaches the logs of A and B.',
      run: write('put k new', ['new']),
    },
    {
      action: 'Stop A and B',
      caption: 'Servers A and B stop. Both have the write on disk.',
      run: operate((cluster) => {
        cluster.kill(A);
        cluster.kill(B);
      }),
    },
    {
      action: 'Wipe B’s disk',
      caption: 'The operator replaces B’s disk with an empty one. Only A has the write now.',
      run: operate((cluster) => cluster.wipe(B)),
    },
    {
      action: 'Restart B and C',
      caption: 'B and C restart. Without the fix, C becomes the leader. With it, B is rejected.',
      run: operate((cluster) => {
        cluster.start(B);
        cluster.start(C);
      }),
    },
    {
      action: 'Read k',
      caption: 'The client reads k while A is still down.',
      run: readOnce,
    },
    {
      action: 'Restart A',
      caption: 'A restarts with its disk intact. Without the fix, the leader overwrites A’s log.',
      run: operate((cluster) => cluster.start(A)),
    },
    {
      action: `Read k ${READS} times`,
      caption: 'The client reads k after all three servers have restarted.',
      run: countStaleReads,
    },
  ],
};

const ONE_SERVER_DOWN: Script = {
  id: 'one-server-down',
  broken: WithoutEviction,
  tailBytesMax: TAIL_KIB * KIB,
  label: appliedVersion,
  steps: [
    setUp('All three servers have stored every write, so the tail is empty.', 'new'),
    {
      action: 'Stop C',
      caption: 'Server C stops, and there is no spare server to replace it.',
      run: operate((cluster) => cluster.kill(C), OUTAGE_MS),
    },
    writeBatch('The write stays in the tail, because C has not stored it.'),
    writeBatch('The tail passes half of its limit, and the fixed leader evicts C.'),
    writeBatch('The client writes a third time while C is down.'),
  ],
};

const DEAD_REPLICA_READS: Script = {
  id: 'dead-replica-reads',
  version: 2,
  broken: WithoutAvoidance,
  label: readsReceived,
  steps: [
    setUp('Each of the three servers has a replica of k.', 'new'),
    timedReads('The client spreads its reads over all three replicas.'),
    {
      action: 'Stop C',
      caption: 'Server C loses power. The client is not notified.',
      run: operate((cluster) => cluster.kill(C)),
    },
    timedReads('A read that is sent to C times out and is retried on another replica.'),
    timedReads('The client reads again. Only the fixed client remembers that C failed.'),
    timedReads('The client reads a third time while C is down.'),
  ],
};

export const wipedCoordinator = (seed = 1): Incident => record(WIPED_COORDINATOR, seed);
export const oneServerDown = (seed = 1): Incident => record(ONE_SERVER_DOWN, seed);
export const deadReplicaReads = (seed = 1): Incident => record(DEAD_REPLICA_READS, seed);
