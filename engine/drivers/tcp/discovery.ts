// Discovery: one request and one response on a dedicated connection. A new process uses it to get a
// node ID and the cluster's addresses, and a starting server to verify its directory (admission.ts).

import { randomBytes } from 'node:crypto';
import { setMaxListeners } from 'node:events';
import { FerrisError } from '../../base/errors.ts';
import { areDifferentClusters } from '../../distributed/identity/roster.ts';
import type { NodeId } from '../../env/program.ts';
import { addressOf } from './address.ts';
import { Connection } from './connection.ts';
import type { ControlMessage, DiscoveryRequest, DiscoveryResponse, NodeKind } from './greeting.ts';
import { PROTOCOL } from './greeting.ts';
import { dial } from './sockets.ts';

export type NodeAssignment = DiscoveryResponse & { readonly id: NodeId };

/** The reasons that no server offered a node ID. */
export interface NoAssignment {
  /** By address. */
  readonly reasons: ReadonlyMap<string, string>;
  readonly summary: string;
}

/** Failures that a retry cannot fix. They are matched as text, because a peer's refusal has no code. */
const MISCONFIGURED =
  /secret does not match|does not use a secret|FerrisDB (?:server|protocol)|of the protocol|be mixed/;
const MAY_REQUIRE_SECRET = '; it may require a secret';

const RESPONSE_TIMEOUT_MS = 3_000;
/** How long the other addresses get to respond after the first one has, unless it took longer. */
const STRAGGLER_WAIT_MS = 250;

/**
 * Asks all the addresses for a node ID, and if none offers one, the coordinators that they name.
 * @throws FERRIS_NO_QUORUM with the reason for each address; FERRIS_INVALID_ARGUMENT if the servers
 *   belong to different clusters
 */
export async function requestNodeId(
  addresses: readonly string[],
  kind: NodeKind,
  key: Buffer | undefined,
): Promise<NodeAssignment> {
  const result = await findNodeId(addresses, kind, key);
  if ('id' in result) return result;
  throw unreachableError(result);
}

/** Like `requestNodeId`, but returns the reasons if no server offers an ID. */
export async function findNodeId(
  addresses: readonly string[],
  kind: NodeKind,
  key: Buffer | undefined,
  signal?: AbortSignal,
): Promise<NodeAssignment | NoAssignment> {
  const outcomes = await survey(addresses, kind, key, signal);
  assertOneCluster(outcomes);
  if (assignmentIn(outcomes) === undefined) {
    const named = [...outcomes.values()].flatMap(coordinatorAddresses);
    const others = named.filter((address) => !outcomes.has(address));
    for (const entry of await survey(others, kind, key, signal)) outcomes.set(...entry);
  }
  const assignment = assignmentIn(outcomes);
  if (assignment !== undefined) return assignment;
  const reasons = new Map<string, string>();
  for (const [address, outcome] of outcomes)
    reasons.set(
      address,
      outcome instanceof Error ? outcome.message : 'not a coordinator of a running cluster',
    );
  return { reasons, summary: [...reasons].map((entry) => entry.join(': ')).join('; ') };
}

export function unreachableError({ summary }: NoAssignment): FerrisError {
  const hint = /secret|clients|be mixed/.test(summary) ? '' : '; is it running?';
  const message = `could not connect to the cluster (${summary})${hint}`;
  return new FerrisError('FERRIS_NO_QUORUM', message);
}

/** Reports whether one of `addresses` has failed because it has another secret or protocol. */
export async function isMisconfigured(
  { reasons }: NoAssignment,
  addresses: readonly string[],
  signal: AbortSignal,
): Promise<boolean> {
  for (const address of addresses) {
    const reason = reasons.get(address) ?? '';
    if (MISCONFIGURED.test(reason)) return true;
    if (!reason.endsWith(MAY_REQUIRE_SECRET)) continue;
    // A server that crashes closes the connection too, and so does a proxy without a backend. Only
    // a server with a secret rejects the key of a TLS handshake.
    const request = { ferrisdb: PROTOCOL, asks: 'client' } as const;
    const outcome = await discover(address, request, randomBytes(32), signal).catch(String);
    if (typeof outcome === 'string' && outcome.includes('secret does not match')) return true;
  }
  return false;
}

type Outcomes = Map<string, DiscoveryResponse | Error>;

/** Asks the addresses concurrently, so that an unresponsive one causes only a short delay. */
async function survey(
  addresses: readonly string[],
  asks: NodeKind,
  key: Buffer | undefined,
  signal: AbortSignal | undefined,
): Promise<Outcomes> {
  const startMs = performance.now();
  const enough = new AbortController();
  setMaxListeners(0, enough.signal);
  const cancel = (): void => enough.abort();
  if (signal?.aborted) cancel();
  signal?.addEventListener('abort', cancel);
  let timer: ReturnType<typeof setTimeout> | undefined;
  const ask = async (address: string): Promise<DiscoveryResponse> => {
    const response = await discover(address, { ferrisdb: PROTOCOL, asks }, key, enough.signal);
    const waitMs = Math.max(STRAGGLER_WAIT_MS, performance.now() - startMs);
    if (response.id !== undefined) timer ??= setTimeout(cancel, waitMs);
    return response;
  };
  const outcomes = await Promise.all(
    [...new Set(addresses)].map(
      async (address) => [address, await ask(address).catch((error: Error) => error)] as const,
    ),
  );
  clearTimeout(timer);
  signal?.removeEventListener('abort', cancel);
  return new Map(outcomes);
}

/** The directory of a waiting server has not been verified, so it may be from another cluster. */
function isRunning(outcome: DiscoveryResponse | Error): outcome is DiscoveryResponse {
  return !(outcome instanceof Error) && outcome.hello.isRunning;
}

function assignmentIn(outcomes: Outcomes): NodeAssignment | undefined {
  const offers = [...outcomes.values()].filter(
    (outcome): outcome is NodeAssignment => !(outcome instanceof Error) && outcome.id !== undefined,
  );
  return offers.find(isRunning) ?? offers[0];
}

function coordinatorAddresses(outcome: DiscoveryResponse | Error): string[] {
  if (outcome instanceof Error) return [];
  return outcome.coordinators.nodes.flatMap((node) => outcome.book[node]?.address ?? []);
}

function assertOneCluster(outcomes: Outcomes): void {
  for (const [first, a] of outcomes)
    for (const [second, b] of outcomes) {
      if (!isRunning(a) || !isRunning(b)) continue;
      if (a.cluster === b.cluster && !areDifferentClusters(a.hello, b.hello)) continue;
      const message = `${first} and ${second} belong to different clusters; list the servers of one cluster only, and if one of these has lost its directory, stop it`;
      throw new FerrisError('FERRIS_INVALID_ARGUMENT', message);
    }
}

/** Rejects with an error whose message is suitable for users. */
export function discover(
  address: string,
  request: DiscoveryRequest,
  key: Buffer | undefined,
  signal?: AbortSignal,
): Promise<DiscoveryResponse> {
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted();
    const socket = dial(addressOf(address), key);
    const giveUp = (): void => void socket.destroy(new Error('no response'));
    const timer = setTimeout(giveUp, RESPONSE_TIMEOUT_MS);
    signal?.addEventListener('abort', giveUp);
    const onControl = (control: ControlMessage): void => {
      if ('refused' in control) reject(new Error(control.refused));
      else if ('ferrisdb' in control && !('asks' in control)) resolve(control);
      connection.close();
    };
    const onClose = (reason: NodeJS.ErrnoException | undefined): void => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', giveUp);
      const hint = key === undefined ? MAY_REQUIRE_SECRET : '';
      const isClosedByPeer = reason === undefined || reason.code === 'ECONNRESET';
      reject(isClosedByPeer ? new Error(`the server closed the connection${hint}`) : reason);
    };
    const connection = new Connection(socket, { onControl, onMessage: () => {}, onClose }, address);
    connection.sendControl(request);
  });
}
