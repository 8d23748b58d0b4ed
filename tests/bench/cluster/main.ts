// npm run bench -- --cluster [--kills N]
//
// FerrisDB beside etcd: three processes of each on this machine, the same values, the same election
// timeout, both called from this process. `etcd` has to be installed (Debian: etcd-server).
//
// Do not publish the etcd column: it mostly measures the CPU use and the five-second circuit breaker
// of the `etcd3` client.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type ClusterPeer, etcd, ferrisdb } from './peers.ts';

const SECONDS = 5;
const ROUNDS = 3;
const KEYS = 10_000;
const VALUE = 'v'.repeat(100);

type Call = (peer: ClusterPeer, key: string) => Promise<unknown>;
const put: Call = (peer, key) => peer.put(key, VALUE);
const get: Call = (peer, key) => peer.get(key);

const LOADS: readonly (readonly [name: string, call: Call, clients: number])[] = [
  ['commits a second, 1 client', put, 1],
  ['commits a second, 100 clients', put, 100],
  ['linearizable reads a second, 1 client', get, 1],
  ['linearizable reads a second, 100 clients', get, 100],
];

export async function main(words: readonly string[]): Promise<void> {
  const kills = Number(words[words.indexOf('--kills') + 1] ?? 10) || 10;
  const directory = mkdtempSync(join(tmpdir(), 'ferrisdb-bench-'));
  const peers = [await ferrisdb(join(directory, 'f')), await etcd(join(directory, 'e'))];
  try {
    for (const [name, call, clients] of LOADS) {
      const rates = peers.map(() => [] as number[]);
      for (let round = 0; round < ROUNDS; round++)
        for (const [i, peer] of peers.entries()) rates[i]?.push(await rate(peer, call, clients));
      tell(name, peers, rates.map(median), (value) => value.toFixed(0));
    }
    const pauses = [];
    for (const peer of peers) pauses.push(await pausesOf(peer, kills));
    const seconds = (ms: number) => `${(ms / 1000).toFixed(2)} s`;
    tell(`pause when the leader is killed, median of ${kills}`, peers, pauses.map(median), seconds);
    tell(
      'the longest of them',
      peers,
      pauses.map((all) => Math.max(...all)),
      seconds,
    );
  } finally {
    for (const peer of peers) await peer.close();
    rmSync(directory, { recursive: true, force: true });
  }
}

async function rate(peer: ClusterPeer, call: Call, clients: number): Promise<number> {
  let calls = 0;
  const startedMs = performance.now();
  const endMs = startedMs + SECONDS * 1000;
  const client = async (number: number) => {
    for (let i = number; performance.now() < endMs; i += clients) {
      await call(peer, `key/${i % KEYS}`);
      calls++;
    }
  };
  await Promise.all(Array.from({ length: clients }, (_, number) => client(number)));
  return (calls * 1000) / (performance.now() - startedMs);
}

/** From the kill to the first write that begins after it and is acknowledged. */
async function pausesOf(peer: ClusterPeer, kills: number): Promise<number[]> {
  const pauses: number[] = [];
  for (let i = 0; i < kills; i++) {
    const restart = await peer.killLeader();
    const startedMs = performance.now();
    while (!(await isAnswered(peer.put('pause', `${i}`))));
    pauses.push(performance.now() - startedMs);
    restart();
    await new Promise((resolve) => setTimeout(resolve, 3000)); // it has to catch up before the next
  }
  return pauses;
}

/** Half a second for each try: a client that was on its way to the dead one begins again. */
async function isAnswered(call: Promise<unknown>): Promise<boolean> {
  const late = new Promise<false>((resolve) => setTimeout(resolve, 500, false));
  return Promise.race([call.then(() => true).catch(() => false), late]);
}

function median(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] as number;
}

function tell(
  what: string,
  peers: readonly ClusterPeer[],
  values: readonly number[],
  show: (value: number) => string,
): void {
  const all = peers.map(({ name }, i) => `${name} ${show(values[i] as number)}`);
  console.log(`${what}: ${all.join(', ')}`);
}
