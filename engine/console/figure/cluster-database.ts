// Reads a figure's cluster without sending it a request, which would advance its time.
//
//     Raft                    the state machine of the server that has applied the most entries
//     distributed database    each range from the running replica with the newest version

import { compareBytes, EMPTY_BYTES } from '../../base/bytes.ts';
import { FerrisError } from '../../base/errors.ts';
import { keyOfUser, userSpan } from '../../distributed/storage/keys.ts';
import type { StorageView } from '../../distributed/storage/view.ts';
import type { Files } from '../../env/files.ts';
import type { NodeId } from '../../env/program.ts';
import { isBefore, type KeySpan } from '../../lsm/key-span.ts';
import type { Store } from '../../lsm/store.ts';
import { FIRST_CLIENT } from '../../sim/cluster-world.ts';
import { FIRST_STORAGE, programOf } from '../../sim/database/database-world.ts';
import type { World } from '../../sim/world.ts';
import type { ReplicaView } from '../../teaching/raft-kv/replica.ts';
import { checkServer, nameOf } from '../cluster-arguments.ts';
import { invalid } from '../messages.ts';
import type { Entry } from '../print-entries.ts';
import { filesOfDisk } from '../print-files.ts';
import {
  type Contents,
  entriesOf,
  entriesOnDisk,
  type FigureDatabase,
  unreadable,
} from './copies.ts';

interface Cluster {
  readonly world: World;
  /** See `FigureSystem`. */
  readonly isLive: boolean;
  readonly shownTicks: number | undefined;
  /** Returns the store that a figure's own program has opened on a disk. */
  storeOn(disk: Files): Store | undefined;
}

const AHEAD =
  'This figure simulates an action before it draws it, so this is the data at the end of the action.';

/** @param server restricts it to one server */
export function clusterDatabase(cluster: Cluster, server?: unknown): FigureDatabase {
  const { world } = cluster;
  const servers = world.nodes.filter((node) => node < FIRST_CLIENT);
  const chosen = server === undefined ? undefined : checkServer(servers, server);
  const names = servers.map(nameOf);
  return {
    title: `a cluster of the servers ${names.join(', ')}`,
    nodes: world.nodes,
    files() {
      if (chosen !== undefined) return filesOfDisk(world.node(chosen).disk);
      throw invalid(`each of ${names.join(', ')} has its own files; type f.server('A').files()`);
    },
    read() {
      const candidates = chosen === undefined ? servers : [chosen];
      const hasStorage = servers.some((node) => node >= FIRST_STORAGE);
      const holders = candidates.filter((node) => node >= FIRST_STORAGE === hasStorage);
      const [first] = holders;
      if (first === undefined)
        throw invalid(
          `${nameOf(chosen as NodeId)} is a coordinator, which keeps the log but no keys; try f.server('S1').scan()`,
        );
      const running = holders.filter((node) => programOf(world, node) !== undefined);
      if (running.length === 0) {
        const subject = holders.length > 1 ? 'every server that holds keys' : nameOf(first);
        throw unreadable(`${subject} is down`, `f.server('${nameOf(first)}').files()`);
      }
      const contents = hasStorage
        ? readRanges(cluster, running, chosen === undefined)
        : readReplica(cluster, running);
      const isAhead = world.nowTicks > (cluster.shownTicks || Number.POSITIVE_INFINITY);
      return isAhead ? { ...contents, caveats: [AHEAD] } : contents;
    },
  };
}

function readReplica({ world, storeOn }: Cluster, running: readonly NodeId[]): Contents {
  const replicas = running.flatMap((node) => {
    const { raft, machine } = programOf<Partial<ReplicaView>>(world, node) ?? {};
    return machine?.list === undefined ? [] : [{ node, machine, role: raft?.status().role }];
  });
  const [newest] = replicas.sort(
    (a, b) =>
      b.machine.appliedIndex - a.machine.appliedIndex ||
      Number(b.role === 'leader') - Number(a.role === 'leader'),
  );
  if (newest !== undefined) {
    const { node, machine, role } = newest;
    return {
      entries: machine.list(Number.POSITIVE_INFINITY).map(({ key, value }) => [key, value]),
      origin: `Server ${nameOf(node)} (${role}, applied index ${machine.appliedIndex})`,
    };
  }
  for (const node of running) {
    const store = storeOn(world.node(node).disk);
    if (store) return { entries: entriesOf(store), origin: `Server ${nameOf(node)}` };
  }
  const message =
    "no server has a key-value store at this step; try f.state() or f.server('A').files()";
  throw new FerrisError('FERRIS_UNSUPPORTED', message);
}

/** @param isWhole whether the servers are meant to have every key between them */
function readRanges(
  { world, isLive }: Cluster,
  running: readonly NodeId[],
  isWhole: boolean,
): Contents {
  const servers = running
    .map((node) => ({ node, view: programOf(world, node) as StorageView }))
    .filter(({ view }) => view.store !== undefined)
    .sort((a, b) => b.view.applied - a.view.applied);
  const entries: Entry[] = [];
  const covered: KeySpan[] = [];
  const used: typeof servers = [];
  for (const server of servers) {
    const { node, view } = server;
    const spans = view.replicas
      .filter(({ until, copiedTo }) => until === Number.POSITIVE_INFINITY && !(isWhole && copiedTo))
      .filter((span) => !covers(covered, span));
    if (spans.length === 0 && isWhole) continue;
    const stored = isLive
      ? entriesOnDisk(filesOfDisk(world.node(node).disk))
      : entriesOf(view.store as Store);
    const [wanted, done] = [spans.map(userSpan), covered.map(userSpan)];
    for (const [key, value] of stored)
      if (wanted.some(holds(key)) && !done.some(holds(key))) entries.push([keyOfUser(key), value]);
    covered.push(...spans);
    used.push(server);
  }
  if (used.length === 0)
    throw unreadable('no running server has a replica', "f.server('S1').files()");
  const origin = used.map(({ node, view }) => `${nameOf(node)} (version ${view.applied})`);
  const isPartial = !covers(covered, { start: EMPTY_BYTES, end: undefined });
  const caveats = [
    new Set(used.map(({ view }) => view.applied)).size > 1 &&
      'The versions differ, so a transaction may be partly visible here, although never to a client.',
    isPartial && !isWhole && 'This server holds only some of the ranges.',
  ].filter((one) => one !== false);
  const hasAll = isPartial && isWhole ? (span: KeySpan) => covers(covered, span) : undefined;
  return { entries, origin: origin.join(' and '), caveats, hasAll };
}

function holds(key: Uint8Array): (span: KeySpan) => boolean {
  return ({ start, end }) => compareBytes(start, key) <= 0 && isBefore(key, end);
}

/** Reports whether the spans together contain every key of `span`. */
function covers(spans: readonly KeySpan[], { start, end }: KeySpan): boolean {
  const first = spans.find(holds(start));
  if (first === undefined) return false;
  return (
    first.end === undefined || !isBefore(first.end, end) || covers(spans, { start: first.end, end })
  );
}
