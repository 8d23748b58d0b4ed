// Administrative changes: split a range, move a replica, drain or remove a server, set the voters,
// the commit path or the retention of changes.
//
// A change to a range names the version of the range map that it is based on, and has no effect if
// the range has changed since. A change that would leave a range without a replica has no effect.

import { text, utf8 } from '../../base/bytes.ts';
import type { NodeId } from '../../env/program.ts';
import type { Retention } from '../../lsm/change-log.ts';
import type { Decision } from '../coordinator/state.ts';
import type { DatabaseView } from '../coordinator/view.ts';
import type { ReadPoint } from '../messages.ts';
import { type CommitPath, type LogRecord, removalOf, type ServerId } from '../records.ts';
import type { Done } from './context.ts';
import type { DatabaseClient } from './database-client.ts';
import type { Location } from './locations.ts';
import { type Steps, waitFor, waitForAll } from './steps.ts';

/** Servers are identified by node ID. */
export type AdminCall =
  | { readonly admin: 'split'; readonly at: string }
  /** Moves a replica of the range that contains `key`. */
  | { readonly admin: 'move'; readonly key: string; readonly from: NodeId; readonly to: NodeId }
  | { readonly admin: 'leave'; readonly key: string; readonly from: NodeId }
  /** Makes exactly these nodes the voting coordinators. New ones must be running. */
  | { readonly admin: 'coordinate'; readonly nodes: readonly NodeId[] }
  /** Sets the commit path. The first time, every server must be running. */
  | { readonly admin: 'path'; readonly path: CommitPath }
  /** Starts the change log or sets its limits. Without `retention`, it discards the log. */
  | { readonly admin: 'retain'; readonly retention?: Retention | undefined }
  /** Removes a drained and stopped storage server from the cluster. */
  | { readonly admin: 'remove'; readonly node: NodeId }
  /** Moves all replicas off a server. With `isWanted` false, the server accepts replicas again. */
  | { readonly admin: 'drain'; readonly node: NodeId; readonly isWanted: boolean };

export type AdminResult =
  | 'done'
  | 'no effect'
  | 'no answer'
  | 'no such server'
  | 'no such copy'
  /** The change had no effect, and this sentence gives the reason and the remedy. */
  | { readonly rejected: string };

/** A probe is repeated for this many timeouts: 2 s by default. */
const PROBE_TIMEOUTS = 8;

export function* administer(client: DatabaseClient, call: AdminCall): Steps<AdminResult> {
  if (call.admin === 'drain' || call.admin === 'remove') {
    const view = yield* inspect(client);
    if (view === undefined) return 'no answer';
    const server = serverAt(view, call.node);
    if (server === undefined) return 'no such server';
    if (call.admin === 'drain')
      return yield* propose(client, { type: 'drain', server, isWanted: call.isWanted });
    return yield* propose(client, removalOf(server));
  }
  if (call.admin === 'path') return yield* setPath(client, call.path);
  if (call.admin === 'retain') return yield* retainChanges(client, call.retention);
  if (call.admin === 'coordinate')
    return resultOf(yield* waitFor((resume) => client.coordinate(call.nodes, resume)));
  const key = utf8(call.admin === 'split' ? call.at : call.key);
  const range = yield* waitFor<Location | undefined>((resume) => client.locate(key, resume));
  if (range === undefined) return 'no answer';
  const { start, changed: basedOn, replicas } = range;
  if (call.admin === 'split') return yield* propose(client, { type: 'split', at: key, basedOn });
  const leaves = replicas.find(({ node }) => node === call.from)?.server;
  if (leaves === undefined) return 'no such copy';
  if (call.admin === 'leave')
    return yield* propose(client, { type: 'leave', start, basedOn, server: leaves });
  const view = yield* inspect(client);
  if (view === undefined) return 'no answer';
  const server = serverAt(view, call.to);
  if (server === undefined) return 'no such server';
  return yield* propose(client, { type: 'join', start, basedOn, server, replaces: leaves });
}

function* setPath(client: DatabaseClient, path: CommitPath): Steps<AdminResult> {
  const view = yield* currentView(client);
  if (view === undefined) return 'no answer';
  if (view.commitPath === undefined) {
    if (path === 'direct') return 'done';
    const rejection = yield* checkRunning(client, view, false);
    if (rejection !== undefined) return rejection;
  }
  return yield* propose(client, { type: 'path', path });
}

/** A retry of a record that took effect has no effect, so the view decides whether it is done. */
function* retainChanges(
  client: DatabaseClient,
  retention: Retention | undefined,
): Steps<AdminResult> {
  let result: AdminResult = 'no effect';
  while (result === 'no effect') {
    const view = yield* currentView(client);
    if (view === undefined) return 'no answer';
    const { bytesMax, ageMsMax } = view.changeLog ?? {};
    if (bytesMax === retention?.bytesMax && ageMsMax === retention?.ageMsMax) return 'done';
    const rejection = view.changeLog ? undefined : yield* checkRunning(client, view, true);
    if (rejection !== undefined) return rejection;
    const log = client.random.u32();
    result = yield* propose(client, { type: 'retain', basedOn: view.version, log, retention });
  }
  return result;
}

/** The view of a deposed leader could lack a server, or a setting that has since been made. */
function* currentView(client: DatabaseClient): Steps<DatabaseView | undefined> {
  const now = yield* waitFor<ReadPoint | undefined>((resume) => client.begin(resume));
  const view = now && (yield* inspect(client));
  return now !== undefined && view !== undefined && view.version >= now.version ? view : undefined;
}

/** Returns a rejection unless every server responds to a probe. */
function* checkRunning(
  client: DatabaseClient,
  view: DatabaseView,
  retainsChanges: boolean,
): Steps<AdminResult | undefined> {
  const members = [...view.coordinators, ...view.servers].map(({ node }) => node);
  const nodes = [...new Set([view.leader, ...members])];
  const responses = yield* waitForAll(
    nodes.map((node) => (done: Done<boolean>) => probe(client, node, retainsChanges, done)),
  );
  const node = nodes.find((_, i) => !responses[i]);
  if (node === undefined) return undefined;
  return {
    rejected: `node ${node} is not running, or runs version 0.2.0; start or upgrade it, or remove it`,
  };
}

function probe(
  client: DatabaseClient,
  node: NodeId,
  retainsChanges: boolean,
  done: Done<boolean>,
): void {
  client.calls.start(client.nowTicks, PROBE_TIMEOUTS * client.timeoutTicks, {
    message: (request) => ({ type: 'probe', request, retainsChanges }),
    to: () => node,
    responded() {
      done(true);
      return true;
    },
    giveUp: () => done(false),
  });
}

function* propose(client: DatabaseClient, record: LogRecord): Steps<AdminResult> {
  return resultOf(yield* waitFor((resume) => client.propose(record, resume)));
}

function resultOf(decision: Decision | undefined): AdminResult {
  if (decision === undefined) return 'no answer';
  if (decision.outcome === 'done') return 'done';
  return decision.key.length === 0 ? 'no effect' : { rejected: text(decision.key) };
}

export function* inspect(client: DatabaseClient): Steps<DatabaseView | undefined> {
  const json = yield* waitFor<string | undefined>((resume) => client.inspect(resume));
  return json === undefined ? undefined : (JSON.parse(json) as DatabaseView);
}

/** Returns the newest server at a node. A node that lost its disk registers under a new ID. */
function serverAt({ servers }: DatabaseView, node: NodeId): ServerId | undefined {
  return servers.findLast((server) => server.node === node)?.server;
}
